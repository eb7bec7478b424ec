package org.quorate.postgres.data;

import static org.quorate.postgres.data.WalPages.PAGE_ADDRESS;
import static org.quorate.postgres.data.WalPages.PAGE_TIMELINE;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.postgres.core.archive.WalFiles;

/** The pages of one history by their positions, from the segment files that a replay would choose. */
final class WalStream {
    final int pageBytes;
    final long segmentBytes;
    final Timelines timelines;
    private final Source source;
    /** The file for each segment, by the segment's start. */
    private final NavigableMap<Long, String> files = new TreeMap<>();
    /** The bytes that were read last. */
    private byte[] chunk = {};
    /** Their position. */
    private long chunkStart = -1;

    /** Reads segment files. */
    interface Source {
        /** Some pages from an offset on; none if the file is gone, or cannot be read there. */
        byte[] read(String segment, long offset) throws IOException;
    }

    WalStream(WalPages layout, Timelines timelines, List<String> names, Source source) {
        pageBytes = layout.pageBytes();
        segmentBytes = layout.segmentBytes();
        this.timelines = timelines;
        this.source = source;
        for (String name : names.stream().filter(WalFiles::isSegment).sorted().toList()) {
            int timeline = WalPages.timelineOf(name);
            long start = WalFiles.segmentStart(name, segmentBytes);
            if (timelines.forks().isEmpty() ? timeline <= timelines.last() : timelines.newestFirst().contains(timeline)
                    && timelines.startOf(timeline) < start + segmentBytes) {
                files.put(start, name);
            }
        }
    }

    /** Empty unless the page that begins here is there. A recycled file has other pages, or an older timeline's. */
    Optional<ByteBuffer> page(long start) throws IOException {
        if (start < chunkStart || start + pageBytes > chunkStart + chunk.length) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("the reading of the WAL was cancelled");
            }
            var name = fileOf(start);
            chunk = name.isPresent() ? source.read(name.get(), start % segmentBytes) : new byte[0];
            chunkStart = start;
            if (chunk.length < pageBytes) {
                return Optional.empty();
            }
        }
        var page = ByteBuffer.wrap(chunk).slice((int) (start - chunkStart), pageBytes).order(ByteOrder.nativeOrder());
        return page.getLong(PAGE_ADDRESS) == start
                && (timelines.forks().isEmpty() || page.getInt(PAGE_TIMELINE) >= timelines.at(start))
                ? Optional.of(page) : Optional.empty();
    }

    Optional<String> fileOf(long position) {
        return Optional.ofNullable(files.get(position - position % segmentBytes));
    }

    /** The start of the next segment after that of a position which has a file. */
    Optional<Long> segmentAfter(long position) {
        return Optional.ofNullable(files.higherKey(position));
    }

    /** The start of the oldest segment; 0 without any. */
    long oldest() {
        return files.isEmpty() ? 0 : files.firstKey();
    }

    /** The size of the header of the page that has a position. */
    int headerAt(long position) {
        return position % segmentBytes < pageBytes ? WalPages.SEGMENT_HEADER_BYTES : WalPages.PAGE_HEADER_BYTES;
    }
}
