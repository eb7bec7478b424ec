package org.quorate.postgres.data;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.postgres.core.fact.Control;

/** A control file, in the words of {@code pg_controldata}. */
public record ControlFile(Map<String, String> fields) {
    /** The settings that a standby must have at least as high as its primary, each with its field. */
    private static final Map<String, String> LIMITS = Map.of("max_connections", "max_connections setting",
            "max_worker_processes", "max_worker_processes setting", "max_wal_senders", "max_wal_senders setting",
            "max_prepared_transactions", "max_prepared_xacts setting",
            "max_locks_per_transaction", "max_locks_per_xact setting");

    static ControlFile parse(String output) throws IOException {
        var fields = new HashMap<String, String>();
        output.lines().map(line -> line.split(": *", 2)).filter(parts -> parts.length == 2)
                .forEach(parts -> fields.put(parts[0], parts[1]));
        // The server does not replace the file atomically, and a program of another version misreads it.
        if (fields.containsKey("WARNING") || !fields.containsKey("Database cluster state")) {
            throw new IOException("pg_controldata cannot read the control file; check bindir");
        }
        return new ControlFile(fields);
    }

    /** A position such as {@code 16/B374D848}. */
    public static long position(String text) {
        var halves = text.split("/");
        return Long.parseLong(halves[0], 16) << 32 | Long.parseLong(halves[1], 16);
    }

    /** The values that the primary had for the settings that a standby must match. */
    public SortedMap<String, Long> limits() {
        var limits = new TreeMap<String, Long>();
        LIMITS.forEach((name, field) -> limits.put(name, Long.parseLong(fields.get(field))));
        return limits;
    }

    /** The size of a WAL segment. */
    public long segmentBytes() {
        return Long.parseLong(fields.get("Bytes per WAL segment"));
    }

    WalPages pages(Path wal) {
        return new WalPages(wal, Long.parseUnsignedLong(fields.get("Database system identifier")),
                Integer.parseInt(fields.get("WAL block size")), segmentBytes());
    }

    /** Where the record of the latest checkpoint begins. */
    long checkpoint() {
        return position(fields.get("Latest checkpoint location"));
    }

    /** If pg_wal lacks the checkpoint of a primary that has stopped, its WAL counts as ending before that. */
    Control control(int version, Path wal) throws IOException {
        var state = switch (fields.get("Database cluster state")) {
            case "shut down" -> Control.State.SHUT_DOWN;
            case "shut down in recovery" -> Control.State.SHUT_DOWN_IN_RECOVERY;
            case "in archive recovery" -> Control.State.ARCHIVE_RECOVERY;
            case "in crash recovery" -> Control.State.CRASH_RECOVERY;
            default -> Control.State.IN_PRODUCTION;
        };
        long reached = state == Control.State.SHUT_DOWN ? pages(wal).endOfRecord(checkpoint()).orElse(checkpoint())
                : position(fields.get("Minimum recovery ending location"));
        return new Control(fields.get("Database system identifier"), version, state,
                Integer.parseInt(fields.get("Latest checkpoint's TimeLineID")),
                position(fields.get("Latest checkpoint's REDO location")), reached);
    }

    /** The end of a record, which goes on behind the header of each page that it reaches. */
    static long after(long start, int length, long pageBytes, long segmentBytes) {
        long position = start;
        long left = WalPages.aligned(length);
        while (left > pageBytes - position % pageBytes) {
            left -= pageBytes - position % pageBytes;
            position += pageBytes - position % pageBytes;
            position += position % segmentBytes == 0 ? WalPages.SEGMENT_HEADER_BYTES : WalPages.PAGE_HEADER_BYTES;
        }
        return position + left;
    }
}
