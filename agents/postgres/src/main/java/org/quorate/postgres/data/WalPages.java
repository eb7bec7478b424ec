package org.quorate.postgres.data;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.postgres.core.archive.WalFiles;
import org.quorate.postgres.host.TextFiles;

/**
 * Reads pg_wal without a server, by the headers of its pages and records (xlog_internal.h, xlogrecord.h). Each page
 * names its own position, which tells it from the old content of a recycled file. A few pages are enough for an answer.
 *
 * @param system PostgreSQL's system identifier
 */
record WalPages(Path folder, long system, int pageBytes, long segmentBytes) {
    static final int PAGE_HEADER_BYTES = 24;
    static final int SEGMENT_HEADER_BYTES = 40;
    static final int ALIGNMENT = 8;
    static final int PAGE_TIMELINE = 4;
    static final int PAGE_ADDRESS = 8;
    static final int PAGE_CONTINUED_BYTES = 16;
    static final int RECORD_PREVIOUS = 8;
    /** The record that ends a segment early is the only one that has nothing but its header. */
    static final int RECORD_HEADER_BYTES = 24;
    private static final int SEGMENT_SYSTEM = 24;
    private static final int CHUNK_PAGES = 8;

    /** The segments, the newest first. */
    List<String> segments() throws IOException {
        return TextFiles.names(folder).stream().filter(WalFiles::isSegment).sorted(Comparator.reverseOrder()).toList();
    }

    /** The end on the newest timeline, which may be within a record; 0 if there is no WAL. */
    long end() throws IOException {
        var names = segments();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            // A promotion recycles the old timeline's later files, which may keep their position. It copies only one.
            boolean inherits = i + 1 == names.size() || timelineOf(names.get(i + 1)) != timelineOf(name);
            if (page(name, startOf(name)).filter(page -> inherits || isOwn(page, name)).isPresent()) {
                return endIn(name);
            }
        }
        return 0;
    }

    /**
     * The position that a replay from a checkpoint can reach. An old copy that is put over the present files leaves
     * later segments behind, but one of its own is not full, and the replay ends there.
     */
    long reachableFrom(long checkpoint) throws IOException {
        long end = end();
        var byStart = segments().stream().collect(Collectors.groupingBy(this::startOf));
        for (long start = checkpoint - checkpoint % segmentBytes; start + segmentBytes < end; start += segmentBytes) {
            long reached = start;
            for (String name : byStart.getOrDefault(start, List.of())) {
                reached = Math.max(reached, filledTo(name));
            }
            if (reached < start + segmentBytes) {
                return reached;
            }
        }
        return end;
    }

    private long filledTo(String name) throws IOException {
        long next = startOf(name) + segmentBytes;
        return page(name, next - pageBytes).isPresent() ? next : endIn(name);
    }

    /** PostgreSQL syncs a segment before it begins the next, so only pages that were never flushed can be missing. */
    private long endIn(String name) throws IOException {
        long valid = startOf(name);
        long invalid = valid + segmentBytes;
        while (invalid - valid > pageBytes) {
            long middle = (valid + invalid) / 2;
            if (page(name, middle).isPresent()) {
                valid = middle;
            } else {
                invalid = middle;
            }
        }
        var last = page(name, valid);
        return last.isEmpty() ? 0 : endOn(last.get(), name, valid);
    }

    private long endOn(ByteBuffer page, String name, long start) throws IOException {
        int header = start % segmentBytes == 0 ? SEGMENT_HEADER_BYTES : PAGE_HEADER_BYTES;
        long continued = Integer.toUnsignedLong(page.getInt(PAGE_CONTINUED_BYTES));
        long offset = header + aligned(continued);
        int last = -1;
        // The old content of a recycled file has records too, but they point into earlier segments.
        long earliest = hasRecordBefore(name, start) ? startOf(name) : 0;
        long latest = start;
        while (offset < pageBytes && beginsRecord(page, (int) offset, earliest, latest)) {
            last = (int) offset;
            earliest = start + last;
            latest = earliest;
            offset += aligned(page.getInt(last));
        }
        boolean switched = offset <= pageBytes && (last >= 0 ? page.getInt(last) == RECORD_HEADER_BYTES
                : continued > 0 && continued < RECORD_HEADER_BYTES && continued % ALIGNMENT == 0);
        return switched ? startOf(name) + segmentBytes : start + Math.min(offset, pageBytes);
    }

    /** Whether a record begins in the segment before this page. */
    private boolean hasRecordBefore(String name, long start) throws IOException {
        return page(name, startOf(name)).filter(first -> ControlFile.after(startOf(name) + SEGMENT_HEADER_BYTES,
                first.getInt(PAGE_CONTINUED_BYTES), pageBytes, segmentBytes) < start).isPresent();
    }

    /** A standby writes part of a page over old content, so a record must also point back at the one before it. */
    private boolean beginsRecord(ByteBuffer page, int offset, long earliest, long latest) {
        if (page.getInt(offset) < RECORD_HEADER_BYTES) {
            return false;
        }
        if (offset + RECORD_PREVIOUS >= pageBytes) {
            return true;
        }
        long link = page.getLong(offset + RECORD_PREVIOUS);
        return link >= earliest && link <= latest;
    }

    /** The end of the record that begins at a position, on any timeline; empty if there is none. */
    Optional<Long> endOfRecord(long position) throws IOException {
        return lengthAt(position, 0, position)
                .map(length -> ControlFile.after(position, length, pageBytes, segmentBytes));
    }

    /** Whether another record follows the one that has this beginning and end. */
    boolean continuesAfter(long position, long end) throws IOException {
        long header = end % segmentBytes == 0 ? SEGMENT_HEADER_BYTES : end % pageBytes == 0 ? PAGE_HEADER_BYTES : 0;
        return lengthAt(end + header, position, position).isPresent();
    }

    private Optional<Integer> lengthAt(long position, long earliest, long latest) throws IOException {
        int offset = (int) (position % pageBytes);
        for (String name : segments()) {
            if (startOf(name) == position - position % segmentBytes && page(name, startOf(name)).isPresent()) {
                var length = page(name, position - offset)
                        .filter(page -> beginsRecord(page, offset, earliest, latest))
                        .map(page -> page.getInt(offset));
                if (length.isPresent()) {
                    return length;
                }
            }
        }
        return Optional.empty();
    }

    /** The pages of a history in this folder. */
    WalStream stream(Timelines timelines) throws IOException {
        return new WalStream(this, timelines, segments(), this::chunk);
    }

    private byte[] chunk(String name, long offset) throws IOException {
        try (var file = new RandomAccessFile(folder.resolve(name).toFile(), "r")) {
            byte[] bytes = new byte[Math.clamp(file.length() - offset, 0, CHUNK_PAGES * pageBytes)];
            try {
                file.seek(offset);
                file.readFully(bytes);
                return bytes;
            } catch (IOException _) {
                // A replay ends at a bad block too.
                return new byte[0];
            }
        } catch (FileNotFoundException unopened) {
            if (Files.exists(folder.resolve(name))) {
                throw unopened;
            }
            return new byte[0];
        }
    }

    /** Empty unless the file has this database's page for that position. */
    private Optional<ByteBuffer> page(String name, long start) throws IOException {
        var page = ByteBuffer.allocate(pageBytes).order(ByteOrder.nativeOrder());
        try (var channel = FileChannel.open(folder.resolve(name))) {
            channel.read(page, start % segmentBytes);
        } catch (NoSuchFileException _) {
            // A server has recycled it since the listing.
            return Optional.empty();
        }
        return Optional.of(page).filter(_ -> page.getLong(PAGE_ADDRESS) == start
                && (start % segmentBytes != 0 || page.getLong(SEGMENT_SYSTEM) == system));
    }

    private static boolean isOwn(ByteBuffer page, String name) {
        return page.getInt(PAGE_TIMELINE) == timelineOf(name);
    }

    static int timelineOf(String name) {
        return Integer.parseInt(name, 0, 8, 16);
    }

    private long startOf(String name) {
        return WalFiles.segmentStart(name, segmentBytes);
    }

    static long aligned(long bytes) {
        return Math.ceilDiv(bytes, ALIGNMENT) * ALIGNMENT;
    }
}
