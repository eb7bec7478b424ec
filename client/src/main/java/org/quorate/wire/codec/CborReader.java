package org.quorate.wire.codec;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads CBOR (RFC 8949) from an array, one value per call. A value of another type is an {@link InvalidValueException};
 * bytes that are not CBOR are a plain {@link IOException}.
 *
 * <p>Jackson's parser is not used because it initializes {@code BigDecimal}, which on JDK 25 computes 5^65536 and takes
 * nearly as long as starting the JVM.
 */
final class CborReader {
    private static final int FALSE = 0xf4;
    private static final int TRUE = 0xf5;
    private static final int NULL = 0xf6;
    private static final int BREAK = 0xff;
    private static final int INFO_MASK = 0x1f;
    private static final int INFO_ONE_BYTE = 24;
    private static final int INFO_EIGHT_BYTES = 27;
    private static final int INFO_INDEFINITE = 31;
    private static final int INDEFINITE = -1;
    private static final int MAXIMUM_DEPTH = 100;
    private static final char REPLACEMENT_CHARACTER = 0xfffd;

    /** The major types, in the order of their numbers. */
    private enum Major { UNSIGNED, NEGATIVE, BYTES, TEXT, LIST, MAP, TAG, SIMPLE }

    private static final Major[] MAJORS = Major.values();

    private final byte[] bytes;
    private int position;

    CborReader(byte[] bytes) {
        this.bytes = bytes;
    }

    /** The unread elements of a list or entries of a map. */
    final class Items {
        private int left;

        private Items(int count) {
            left = count;
        }

        /** Whether another item follows. The caller must read or skip it; false ends the iteration. */
        boolean next() throws IOException {
            return left == INDEFINITE ? !accept(BREAK) : left-- > 0;
        }
    }

    /** Consumes the next value if it is null. */
    boolean acceptNull() throws IOException {
        return accept(NULL);
    }

    boolean readBoolean() throws IOException {
        if (peek() != TRUE && peek() != FALSE) {
            throw unexpected("true or false");
        }
        return take() == TRUE;
    }

    long readLong() throws IOException {
        boolean negative = major() == Major.NEGATIVE;
        expect(negative ? Major.NEGATIVE : Major.UNSIGNED, "a number");
        long magnitude = argument();
        if (magnitude < 0) {
            throw new IOException("number out of range of long");
        }
        return negative ? -1 - magnitude : magnitude;
    }

    int readInt() throws IOException {
        long number = readLong();
        if (number != (int) number) {
            throw new IOException(number + " is out of range of int");
        }
        return (int) number;
    }

    byte[] readBytes() throws IOException {
        expect(Major.BYTES, "bytes");
        return string();
    }

    String readText() throws IOException {
        expect(Major.TEXT, "a text");
        var utf8 = string();
        var text = new String(utf8, StandardCharsets.UTF_8);
        if (text.indexOf(REPLACEMENT_CHARACTER) >= 0 && !Arrays.equals(utf8, text.getBytes(StandardCharsets.UTF_8))) {
            throw new IOException("invalid UTF-8");
        }
        return text;
    }

    /** Reads the key of a map entry; a number is returned in decimal. */
    String readKey() throws IOException {
        return major() == Major.UNSIGNED || major() == Major.NEGATIVE ? Long.toString(readLong()) : readText();
    }

    Items beginList() throws IOException {
        expect(Major.LIST, "a list");
        return new Items(length());
    }

    Items beginMap() throws IOException {
        expect(Major.MAP, "a map");
        return new Items(length());
    }

    /** Skips one value of any type, including types that only a later version writes. */
    void skip() throws IOException {
        skip(0);
    }

    private void skip(int depth) throws IOException {
        if (depth > MAXIMUM_DEPTH) {
            throw new IOException("values nested more than " + MAXIMUM_DEPTH + " deep");
        }
        switch (major()) {
            case UNSIGNED, NEGATIVE, SIMPLE -> argument();
            case BYTES, TEXT -> string();
            case LIST -> {
                for (var elements = beginList(); elements.next();) {
                    skip(depth + 1);
                }
            }
            case MAP -> {
                for (var entries = beginMap(); entries.next();) {
                    skip(depth + 1);
                    skip(depth + 1);
                }
            }
            case TAG -> {
                argument();
                skip(depth + 1);
            }
        }
    }

    private byte[] string() throws IOException {
        var type = major();
        int length = length();
        if (length != INDEFINITE) {
            position += length;
            return Arrays.copyOfRange(bytes, position - length, position);
        }
        var joined = new ByteArrayOutputStream();
        while (!accept(BREAK)) {
            if (major() != type || isIndefinite()) {
                throw new IOException("invalid string chunk at byte " + position);
            }
            joined.writeBytes(string());
        }
        return joined.toByteArray();
    }

    /** Consumes a head. Each item takes at least a byte, so a false length cannot make anyone allocate memory. */
    private int length() throws IOException {
        if (isIndefinite()) {
            position++;
            return INDEFINITE;
        }
        long length = argument();
        if (length < 0 || length > bytes.length - position) {
            throw truncated();
        }
        return (int) length;
    }

    /** Consumes a head and returns its unsigned argument. */
    private long argument() throws IOException {
        int info = take() & INFO_MASK;
        if (info < INFO_ONE_BYTE) {
            return info;
        }
        if (info > INFO_EIGHT_BYTES) {
            throw new IOException("invalid value at byte " + (position - 1));
        }
        long argument = 0;
        for (int left = 1 << (info - INFO_ONE_BYTE); left > 0; left--) {
            argument = argument << Byte.SIZE | take();
        }
        return argument;
    }

    private void expect(Major type, String wanted) throws IOException {
        if (major() != type) {
            throw unexpected(wanted);
        }
    }

    private InvalidValueException unexpected(String wanted) throws IOException {
        String found = switch (major()) {
            case UNSIGNED, NEGATIVE -> "a number";
            case BYTES -> "bytes";
            case TEXT -> "a text";
            case LIST -> "a list";
            case MAP -> "a map";
            case TAG, SIMPLE -> switch (peek()) {
                case NULL -> "null";
                case TRUE, FALSE -> "a boolean";
                default -> "type 0x" + Integer.toHexString(peek());
            };
        };
        return new InvalidValueException("found " + found + " but expected " + wanted);
    }

    private Major major() throws IOException {
        return MAJORS[peek() >> 5];
    }

    private boolean isIndefinite() throws IOException {
        return (peek() & INFO_MASK) == INFO_INDEFINITE;
    }

    private boolean accept(int wanted) throws IOException {
        if (peek() != wanted) {
            return false;
        }
        position++;
        return true;
    }

    private int take() throws IOException {
        int next = peek();
        position++;
        return next;
    }

    private int peek() throws IOException {
        if (position == bytes.length) {
            throw truncated();
        }
        return Byte.toUnsignedInt(bytes[position]);
    }

    private static IOException truncated() {
        return new IOException("the message ends within a value");
    }
}
