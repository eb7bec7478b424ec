package org.quorate.event.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * A block of a fixed size that is overwritten in place. It begins with the bytes {@code QSL} and its format's number,
 * and ends with the CRC-32 of all before, so that a reader can tell a torn one.
 */
public final class Slot {
    /** The size of a slot. */
    public static final int BYTES = 256;
    /** The most bytes of a text; a longer one is left out. */
    public static final int TEXT_BYTES = 80;

    private static final int MAGIC = 'Q' << 24 | 'S' << 16 | 'L' << 8 | 1;
    private static final int SUM_AT = BYTES - Integer.BYTES;

    private Slot() {}

    /** An empty slot, to be filled and then sealed. */
    public static ByteBuffer begin() {
        return ByteBuffer.allocate(BYTES).putInt(MAGIC);
    }

    /** The bytes of a filled slot. */
    public static byte[] seal(ByteBuffer slot) {
        return slot.putInt(SUM_AT, checksum(slot.array(), 0)).array();
    }

    /** The content of the slot at an offset; empty unless it is whole and of this format. */
    public static Optional<ByteBuffer> open(byte[] bytes, int offset) {
        if (bytes.length - offset < BYTES) {
            return Optional.empty();
        }
        var slot = ByteBuffer.wrap(bytes, offset, BYTES).slice();
        return slot.getInt() == MAGIC && slot.getInt(SUM_AT) == checksum(bytes, offset) ? Optional.of(slot)
                : Optional.empty();
    }

    /** Adds a text behind its length. */
    public static ByteBuffer putText(ByteBuffer slot, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        return bytes.length > TEXT_BYTES ? slot.put((byte) 0) : slot.put((byte) bytes.length).put(bytes);
    }

    /** Reads what {@link #putText} has added. */
    public static String text(ByteBuffer slot) {
        byte[] bytes = new byte[slot.get()];
        slot.get(bytes);
        return new String(bytes, UTF_8);
    }

    private static int checksum(byte[] bytes, int offset) {
        var sum = new CRC32();
        sum.update(bytes, offset, SUM_AT);
        return (int) sum.getValue();
    }
}
