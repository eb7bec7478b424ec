package org.quorate.event;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.zip.CRC32;
import org.quorate.wire.Cbor;
import org.quorate.wire.MalformedFrameException;

/**
 * Recorded events as bytes, in files and between nodes. In format 1 each entry stands alone: the bytes {@code QEV}, the
 * format's number as one byte, the payload's length and CRC-32 as four bytes each, and the payload, which is an
 * {@link Entry} in CBOR. A reader skips whatever is no such entry. So a torn write, a damaged block or an event of a
 * later release costs only the entries concerned.
 */
public final class EventBytes {
    private static final int MAGIC = 'Q' << 24 | 'E' << 16 | 'V' << 8 | 1;
    private static final int HEADER_BYTES = 3 * Integer.BYTES;

    private EventBytes() {}

    /** The payload. The event is CBOR too, of the record that {@link EventKinds} calls so. */
    private record Entry(String node, long at, String kind, byte[] event) {}

    /** The entries, one after the other. Such byte strings can be joined. */
    public static byte[] of(Collection<Recorded> all) {
        var bytes = new ByteArrayOutputStream();
        for (var one : all) {
            byte[] payload = Cbor.write(new Entry(one.node(), one.atMillis(), EventKinds.nameOf(one.event()),
                    Cbor.write(one.event())));
            bytes.writeBytes(ByteBuffer.allocate(HEADER_BYTES + payload.length).putInt(MAGIC).putInt(payload.length)
                    .putInt(checksum(payload)).put(payload).array());
        }
        return bytes.toByteArray();
    }

    /** All entries that can be read, in their order. */
    public static List<Recorded> read(byte[] bytes) {
        var all = new ArrayList<Recorded>();
        scan(bytes, (payload, _) -> decode(payload, Entry.class).flatMap(EventBytes::parse).ifPresent(all::add));
        return all;
    }

    /**
     * Some entries of a byte string.
     *
     * @param firstMillis  the time at which the whole string begins; 0 if it has no entry that tells that
     * @param damagedBytes how many bytes are no entry, and may have held events of the selected time
     */
    public record Selection(byte[] bytes, long firstMillis, int damagedBytes) {}

    /** Selects the entries from a time on. It reads only their times, and so needs little time and memory. */
    public static Selection since(byte[] bytes, long sinceMillis) {
        var kept = new ByteArrayOutputStream();
        var first = new ArrayList<Long>(1);
        var damage = new Damage();
        scan(bytes, (payload, whole) -> Cbor.numberIn(payload, "at").ifPresent(at -> {
            damage.upTo(whole, at >= sinceMillis);
            if (first.isEmpty() && !isDatedBack(payload)) {
                first.add(at);
            }
            if (at >= sinceMillis) {
                kept.write(bytes, whole.position(), whole.remaining());
            }
        }));
        return new Selection(kept.toByteArray(), first.isEmpty() ? 0 : first.getFirst(), damage.inAllOf(bytes));
    }

    /** What a node finds after a boot is dated back, perhaps to a time without a record. */
    private static boolean isDatedBack(byte[] payload) {
        return decode(payload, Entry.class).flatMap(entry -> EventKinds.typeOf(entry.kind()))
                .equals(Optional.of(ClusterEvent.Noticed.class));
    }

    /** The bytes from the first intact entry on, for a string that begins in the middle of a file. */
    public static byte[] fromFirstEntry(byte[] bytes) {
        var buffer = ByteBuffer.wrap(bytes);
        int at = 0;
        while (at + HEADER_BYTES <= bytes.length && payloadAt(buffer, at).isEmpty()) {
            at++;
        }
        return Arrays.copyOfRange(bytes, at, bytes.length);
    }

    /** Counts the bytes between the intact entries. */
    private static final class Damage {
        /** Where the last intact entry has ended. */
        private int end;
        private int count;

        void upTo(ByteBuffer entry, boolean selected) {
            count += selected ? entry.position() - end : 0;
            end = entry.limit();
        }

        /** An unfinished last entry is no damage, since it may be being written. */
        int inAllOf(byte[] bytes) {
            var rest = ByteBuffer.wrap(bytes, end, bytes.length - end);
            int size = rest.remaining();
            boolean unfinished = size < HEADER_BYTES || rest.getInt() == MAGIC && rest.getInt() > size - HEADER_BYTES;
            return count + (unfinished ? 0 : size);
        }
    }

    /** Gives the payload of each intact entry, with the entry's place in the bytes. */
    private static void scan(byte[] bytes, BiConsumer<byte[], ByteBuffer> each) {
        var buffer = ByteBuffer.wrap(bytes);
        int at = 0;
        while (at + HEADER_BYTES <= bytes.length) {
            var payload = payloadAt(buffer, at);
            var whole = ByteBuffer.wrap(bytes, at, payload.map(found -> HEADER_BYTES + found.length).orElse(1));
            at += whole.remaining();
            payload.ifPresent(found -> each.accept(found, whole));
        }
    }

    private static Optional<byte[]> payloadAt(ByteBuffer buffer, int at) {
        int length = buffer.getInt(at + Integer.BYTES);
        int begin = at + HEADER_BYTES;
        if (buffer.getInt(at) != MAGIC || length < 0 || length > buffer.limit() - begin) {
            return Optional.empty();
        }
        return Optional.of(Arrays.copyOfRange(buffer.array(), begin, begin + length))
                .filter(payload -> checksum(payload) == buffer.getInt(at + 2 * Integer.BYTES));
    }

    private static Optional<Recorded> parse(Entry entry) {
        return EventKinds.typeOf(entry.kind()).flatMap(type -> decode(entry.event(), type))
                .map(event -> new Recorded(entry.node(), entry.at(), event));
    }

    private static <T> Optional<T> decode(byte[] cbor, Class<T> type) {
        try {
            return Optional.of(Cbor.read(cbor, type));
        } catch (MalformedFrameException ofLaterRelease) {
            return Optional.empty();
        }
    }

    private static int checksum(byte[] payload) {
        var sum = new CRC32();
        sum.update(payload);
        return (int) sum.getValue();
    }
}
