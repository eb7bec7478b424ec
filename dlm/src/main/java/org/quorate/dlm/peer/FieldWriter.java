package org.quorate.dlm.peer;

import java.util.Arrays;

/** Big-endian fields in a growing array: {@code DataOutputStream} without its lock for each field. */
final class FieldWriter {
    private byte[] bytes = new byte[80];
    private int size;

    void writeByte(int value) {
        reserve(1);
        bytes[size++] = (byte) value;
    }

    void writeBoolean(boolean value) {
        writeByte(value ? 1 : 0);
    }

    void writeShort(int value) {
        writeNumber(value, Short.BYTES);
    }

    void writeInt(int value) {
        writeNumber(value, Integer.BYTES);
    }

    void writeLong(long value) {
        writeNumber(value, Long.BYTES);
    }

    void write(byte[] more) {
        reserve(more.length);
        System.arraycopy(more, 0, bytes, size, more.length);
        size += more.length;
    }

    byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    private void writeNumber(long value, int length) {
        reserve(length);
        for (int i = length - 1; i >= 0; i--) {
            bytes[size++] = (byte) (value >> i * Byte.SIZE);
        }
    }

    private void reserve(int length) {
        if (size + length > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * (size + length));
        }
    }
}
