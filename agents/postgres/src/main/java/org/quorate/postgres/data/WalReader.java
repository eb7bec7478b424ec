package org.quorate.postgres.data;

import static org.quorate.postgres.data.WalPages.ALIGNMENT;
import static org.quorate.postgres.data.WalPages.PAGE_CONTINUED_BYTES;
import static org.quorate.postgres.data.WalPages.RECORD_HEADER_BYTES;
import static org.quorate.postgres.data.WalPages.RECORD_PREVIOUS;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.quorate.postgres.core.proof.Commits;
import org.quorate.postgres.core.proof.WalScan;

/**
 * Reads whole WAL records, and verifies their checksums and back links as a replay does (xlogreader.c, xlogrecord.h,
 * xact.h). Unlike a replay or pg_waldump, it can go on behind damage.
 */
final class WalReader {
    private static final int PAGE_FLAGS = 2;
    /** The page replaces the rest of a record that a crashed primary never wrote. */
    private static final int OVERWRITES_CONTINUATION = 0x8;
    private static final int RECORD_KIND = 16;
    private static final int RECORD_MANAGER = 17;
    private static final int RECORD_CHECKSUM = 20;
    private static final int LOG_MANAGER = 0;
    private static final int SWITCH = 0x40;
    private static final int PAGE_WRITES_CHANGE = 0x80;
    private static final int TRANSACTION_MANAGER = 1;
    private static final int TRANSACTION_OPERATION = 0x70;
    private static final int COMMIT = 0x00;
    private static final int PREPARE = 0x10;
    private static final int COMMIT_PREPARED = 0x30;
    private static final int PREPARE_TIME = 16;
    /** The tags of the headers between that of a record and its data. */
    private static final int TOP_TRANSACTION = 252;
    private static final int ORIGIN = 253;
    private static final int LONG_DATA = 254;
    /** Enough for the headers and the time of a commit. */
    private static final int HEAD_BYTES = 64;
    private static final Instant POSTGRES_EPOCH = Instant.parse("2000-01-01T00:00:00Z");

    private final WalStream stream;
    private final CRC32C checksum = new CRC32C();
    /** The first bytes of the record that was tried last. */
    private final ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES).order(ByteOrder.nativeOrder());
    /** How far that record's bytes may be there, if it was not whole. */
    private long reach;

    /**
     * A whole record.
     *
     * @param checksum with the position, it tells a commit from that of any other history
     * @param commit   its time, if a client may have been told of it: a commit, or a prepared transaction
     */
    record Entry(long start, long end, long previous, int checksum, Optional<Instant> commit) {
        Commits commits() {
            return commit.map(Commits::at).orElse(Commits.NONE);
        }
    }

    /** Some bytes of a segment, in hexadecimal. They begin at this position in the WAL. */
    record Sample(String segment, long position, long offset, String bytes) {}

    WalReader(WalStream stream) {
        this.stream = stream;
    }

    /** How far a replay gets from the end of a record or the beginning of one, and perhaps what it leaves behind. */
    WalScan scan(long from, boolean looksBehind) throws IOException {
        long end = from;
        for (var entry = at(from); entry.isPresent(); entry = after(entry.get())) {
            end = entry.get().end();
        }
        long reached = Math.max(end, reach);
        var behind = looksBehind ? search(end, Long.MAX_VALUE) : Optional.<Entry>empty();
        boolean holed = behind.isPresent() && behind.get().start() / stream.segmentBytes == end / stream.segmentBytes;
        var stranded = Commits.NONE;
        for (; behind.isPresent(); behind = next(behind.get(), Long.MAX_VALUE)) {
            stranded = stranded.and(behind.get().commits());
        }
        return new WalScan(end, reached, stranded, holed);
    }

    /** The record that begins at a position, or behind the page's header there. */
    Optional<Entry> at(long position) throws IOException {
        return read(position, -1);
    }

    /** The record that a replay takes next. */
    Optional<Entry> after(Entry entry) throws IOException {
        return read(entry.end(), entry.start());
    }

    /**
     * The record that has ended the recovery before a timeline with this start. It has a time, and only a change of
     * {@code full_page_writes} can precede it (StartupXLOG in xlog.c).
     */
    Optional<Entry> promotion(long start) throws IOException {
        var first = at(start);
        return first.isPresent() && head.get(RECORD_MANAGER) == LOG_MANAGER
                && (head.get(RECORD_KIND) & 0xF0) == PAGE_WRITES_CHANGE ? after(first.get()) : first;
    }

    /** The record that a replay takes next, or else the first behind the damage that begins before a limit. */
    Optional<Entry> next(Entry entry, long limit) throws IOException {
        var next = after(entry);
        return next.isPresent() ? next.filter(one -> one.start() < limit) : search(entry.end(), limit);
    }

    /** The first whole record that begins between two positions. */
    Optional<Entry> search(long from, long limit) throws IOException {
        long start = from - from % stream.pageBytes;
        // A later segment is in use only if its first pages are, or if the one before it is full.
        long promising = start - start % stream.segmentBytes + stream.segmentBytes;
        while (start < limit) {
            var page = stream.page(start);
            if (page.isPresent()) {
                long first = firstRecord(page.get(), start);
                long stop = Math.min(limit, start + stream.pageBytes);
                for (long place = Math.max(first, WalPages.aligned(from)); place < stop; place += ALIGNMENT) {
                    var entry = page.get().getInt((int) (place - start)) == 0 ? Optional.<Entry>empty() : at(place);
                    if (entry.isPresent()) {
                        return entry;
                    }
                }
                promising = Math.ceilDiv(start + stream.pageBytes + 1, stream.segmentBytes) * stream.segmentBytes;
            }
            start += stream.pageBytes;
            if (stream.fileOf(start).isEmpty()
                    || start >= promising && start % stream.segmentBytes >= 2L * stream.pageBytes) {
                start = stream.segmentAfter(start).orElse(Long.MAX_VALUE);
            }
        }
        return Optional.empty();
    }

    /** The first record of some kind that begins between two positions. */
    Optional<Entry> first(long from, long limit, Predicate<Entry> wanted) throws IOException {
        var entry = search(from, limit);
        while (entry.isPresent() && !wanted.test(entry.get())) {
            entry = next(entry.get(), limit);
        }
        return entry;
    }

    /** The last record of some kind that begins before a position. */
    Optional<Entry> last(long before, Predicate<Entry> wanted) throws IOException {
        Optional<Entry> found = Optional.empty();
        for (long limit = before, span = stream.pageBytes; found.isEmpty() && limit > stream.oldest(); span *= 2) {
            long from = Math.max(stream.oldest(), limit - span);
            for (var entry = search(from, limit); entry.isPresent(); entry = next(entry.get(), limit)) {
                found = wanted.test(entry.get()) ? entry : found;
            }
            limit = from;
        }
        return found;
    }

    /** The header of the last whole record before a position, if that is of the newest timeline. It has a checksum. */
    Optional<Sample> sample(long before) throws IOException {
        var found = last(before, entry -> entry.start() % stream.pageBytes + RECORD_HEADER_BYTES <= stream.pageBytes)
                .filter(entry -> stream.timelines.at(entry.start()) == stream.timelines.last());
        if (found.isEmpty()) {
            return Optional.empty();
        }
        long start = found.get().start();
        int offset = (int) (start % stream.pageBytes);
        return stream.page(start - offset).map(page -> new Sample(stream.fileOf(start).orElseThrow(), start,
                start % stream.segmentBytes, HexFormat.of().formatHex(page.array(), page.arrayOffset() + offset,
                        page.arrayOffset() + offset + RECORD_HEADER_BYTES)));
    }

    /** The start of the record before this one is negative if it is not known. */
    private Optional<Entry> read(long position, long previous) throws IOException {
        long start = position % stream.pageBytes == 0 ? position + stream.headerAt(position) : position;
        long place = start;
        int length = 0;
        reach = position;
        checksum.reset();
        for (int done = 0; done == 0 || done < length;) {
            int offset = (int) (place % stream.pageBytes);
            var found = stream.page(place - offset);
            if (found.isEmpty()) {
                return Optional.empty();
            }
            var page = found.get();
            if (done == 0) {
                length = page.getInt(offset);
                if (length < RECORD_HEADER_BYTES) {
                    return Optional.empty();
                }
            } else if ((page.getShort(PAGE_FLAGS) & OVERWRITES_CONTINUATION) != 0) {
                return read(place, previous);
            } else if (page.getInt(PAGE_CONTINUED_BYTES) != length - done) {
                return Optional.empty();
            } else {
                offset = stream.headerAt(place);
                place += offset;
            }
            int count = Math.min(length - done, stream.pageBytes - offset);
            take(page, offset, count, done);
            if (done < RECORD_HEADER_BYTES && done + count >= RECORD_HEADER_BYTES
                    && !(previous < 0 ? fitsBefore(start) : head.getLong(RECORD_PREVIOUS) == previous)) {
                return Optional.empty();
            }
            done += count;
            place += count;
            reach = done < length ? place : place - 1;
        }
        checksum.update(head.array(), 0, RECORD_CHECKSUM);
        return (int) checksum.getValue() == head.getInt(RECORD_CHECKSUM) ? Optional.of(entry(start, place))
                : Optional.empty();
    }

    private void take(ByteBuffer page, int offset, int count, int done) {
        if (done < HEAD_BYTES) {
            page.get(offset, head.array(), done, Math.min(count, HEAD_BYTES - done));
        }
        int header = Math.clamp(RECORD_HEADER_BYTES - (long) done, 0, count);
        checksum.update(page.array(), page.arrayOffset() + offset + header, count - header);
    }

    /**
     * A standby writes part of a page over old records with good checksums: those of a recycled file, or the page of a
     * fork, which XLogFileCopy repeats to the end of its segment. They point back to another page. A true record does
     * that only as the first of its page, and the record there then ends where it begins, unless that is damaged.
     */
    private boolean fitsBefore(long start) throws IOException {
        long previous = head.getLong(RECORD_PREVIOUS);
        if (previous < 0 || previous >= start || previous % ALIGNMENT != 0) {
            return false;
        }
        long pageStart = start - start % stream.pageBytes;
        if (previous > pageStart || start == pageStart + stream.headerAt(start)) {
            return true;
        }
        if (stream.page(pageStart).filter(page -> firstRecord(page, pageStart) == start).isEmpty()) {
            return false;
        }
        int offset = (int) (previous % stream.pageBytes);
        return stream.page(previous - offset).map(page -> page.getInt(offset)).filter(length -> length > 0)
                .map(length -> ControlFile.after(previous, length, stream.pageBytes, stream.segmentBytes) == start)
                .orElse(start - previous <= stream.segmentBytes);
    }

    /** Where the first record begins behind the rest of one that the page continues. */
    private long firstRecord(ByteBuffer page, long pageStart) {
        return pageStart + stream.headerAt(pageStart)
                + WalPages.aligned(Integer.toUnsignedLong(page.getInt(PAGE_CONTINUED_BYTES)));
    }

    private Entry entry(long start, long lastByte) {
        int kind = head.get(RECORD_KIND) & 0xF0;
        boolean switches = head.get(RECORD_MANAGER) == LOG_MANAGER && kind == SWITCH;
        int operation = head.get(RECORD_MANAGER) == TRANSACTION_MANAGER ? kind & TRANSACTION_OPERATION : -1;
        boolean commits = operation == COMMIT || operation == COMMIT_PREPARED || operation == PREPARE;
        return new Entry(start, switches ? Math.ceilDiv(lastByte, stream.segmentBytes) * stream.segmentBytes
                : WalPages.aligned(lastByte), head.getLong(RECORD_PREVIOUS), head.getInt(RECORD_CHECKSUM),
                commits ? Optional.of(time(operation == PREPARE ? PREPARE_TIME : 0)) : Optional.empty());
    }

    private Instant time(int offsetInData) {
        int tag = RECORD_HEADER_BYTES;
        tag += Byte.toUnsignedInt(head.get(tag)) == ORIGIN ? 1 + Short.BYTES : 0;
        tag += Byte.toUnsignedInt(head.get(tag)) == TOP_TRANSACTION ? 1 + Integer.BYTES : 0;
        int data = tag + 1 + (Byte.toUnsignedInt(head.get(tag)) == LONG_DATA ? Integer.BYTES : Byte.BYTES);
        return POSTGRES_EPOCH.plus(head.getLong(data + offsetInData), ChronoUnit.MICROS);
    }
}
