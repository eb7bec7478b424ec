package org.quorate.dlm.peer;

import java.nio.charset.Charset;

/** Reads what {@link FieldWriter} wrote. Reading past the end throws {@link IndexOutOfBoundsException}. */
final class FieldReader {
    private final byte[] bytes;
    private int position;

    FieldReader(byte[] bytes) {
        this.bytes = bytes;
    }

    int available() {
        return bytes.length - position;
    }

    byte readByte() {
        return bytes[position++];
    }

    int readUnsignedByte() {
        return Byte.toUnsignedInt(readByte());
    }

    boolean readBoolean() {
        return readByte() != 0;
    }

    int readInt() {
        return (int) readNumber(Integer.BYTES);
    }

    long readLong() {
        return readNumber(Long.BYTES);
    }

    byte[] read(int length) {
        var part = new byte[length];
        System.arraycopy(bytes, position, part, 0, length);
        position += length;
        return part;
    }

    /** Text that follows its length in two bytes. */
    String readText(Charset charset) {
        int length = (int) readNumber(Short.BYTES);
        var text = new String(bytes, position, length, charset);
        position += length;
        return text;
    }

    private long readNumber(int length) {
        long value = 0;
        for (int i = 0; i < length; i++) {
            value = value << Byte.SIZE | bytes[position++] & 0xff;
        }
        return value;
    }
}
