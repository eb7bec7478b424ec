package org.quorate.postgres.core.archive;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The files in pg_wal.
 *
 * @param forks    where {@code timeline} leaves each of its ancestors
 * @param files    the archiver's state of each, by name
 * @param backupAt where the newest backup began that is no clone; 0 if no file tells
 */
public record WalFiles(long segmentBytes, int timeline, SortedMap<Integer, Long> forks, SortedMap<String, State> files,
        long backupAt) {
    /** A file's entry in archive_status. A standby calls all that it has received done. */
    public enum State { NONE, READY, DONE }

    /** Whether a file is a whole WAL segment. */
    public static boolean isSegment(String name) {
        return name.length() == 24 && name.chars().allMatch(HexFormat::isHexDigit);
    }

    /** The start of the WAL segment with this name. */
    public static long segmentStart(String name, long segmentBytes) {
        return (Long.parseLong(name, 8, 16, 16) << 32) + Long.parseLong(name, 16, 24, 16) * segmentBytes;
    }

    /** The name of a timeline's history file. */
    public static String historyName(int timeline) {
        return hex(timeline) + ".history";
    }

    private static String hex(long number) {
        return HexFormat.of().withUpperCase().toHexDigits((int) number);
    }

    /** The start of the segment that has this position. */
    public long floor(long position) {
        return position - position % segmentBytes;
    }

    /** The start of the first segment of its own timeline. */
    public long ownStart() {
        return forks.isEmpty() ? 0 : floor(forks.lastEntry().getValue());
    }

    /** The segment that a restore reads at this start. The one with a fork in it is the new timeline's. */
    public String nameAt(long start) {
        int owner = forks.entrySet().stream().filter(fork -> start < floor(fork.getValue())).map(Map.Entry::getKey)
                .findFirst().orElse(timeline);
        return hex(owner) + hex(start >>> 32) + hex((start & 0xFFFFFFFFL) / segmentBytes);
    }

    /** Whether a file is of an earlier timeline. */
    public boolean isInherited(String name) {
        return name.compareTo(hex(timeline)) < 0;
    }

    /** The files that wait for the archiver, oldest first. */
    public List<String> ready() {
        return files.keySet().stream().filter(name -> files.get(name) == State.READY).toList();
    }

    /**
     * The start of the first segment, from a position on, that is not archived. A primary removes only what it has
     * archived, so a missing segment counts as done if a later one is there.
     */
    public long firstUndone(long from) {
        long position = from;
        for (var file : files.tailMap(nameAt(from)).entrySet()) {
            long start = isSegment(file.getKey()) ? segmentStart(file.getKey(), segmentBytes) : -1;
            if (start >= from && file.getKey().equals(nameAt(start))) {
                if (file.getValue() != State.DONE) {
                    return start;
                }
                position = start + segmentBytes;
            }
        }
        return position;
    }
}
