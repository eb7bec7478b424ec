package org.quorate.wire.codec;

import java.io.IOException;
import tools.jackson.core.JsonGenerator;

/** Codecs of what has no parts. */
final class Scalars {
    private Scalars() {}

    /** The codec of such a type, null for any other. */
    static Codec<?> of(Class<?> type) {
        if (type == int.class || type == Integer.class) {
            return new Int(type == int.class ? 0 : null);
        }
        if (type == long.class || type == Long.class) {
            return new Whole(type == long.class ? 0L : null);
        }
        if (type == boolean.class || type == Boolean.class) {
            return new Truth(type == boolean.class ? false : null);
        }
        if (type == String.class) {
            return new Text();
        }
        return type == byte[].class ? new Bytes() : null;
    }

    private static final class Int extends Codec<Integer> {
        Int(Integer missing) {
            super(missing);
        }

        @Override
        void write(Integer value, JsonGenerator out) {
            out.writeNumber(value.intValue());
        }

        @Override
        Integer read(CborReader in) throws IOException {
            return in.readInt();
        }
    }

    private static final class Whole extends Codec<Long> {
        Whole(Long missing) {
            super(missing);
        }

        @Override
        void write(Long value, JsonGenerator out) {
            out.writeNumber(value.longValue());
        }

        @Override
        Long read(CborReader in) throws IOException {
            return in.readLong();
        }
    }

    private static final class Truth extends Codec<Boolean> {
        Truth(Boolean missing) {
            super(missing);
        }

        @Override
        void write(Boolean value, JsonGenerator out) {
            out.writeBoolean(value);
        }

        @Override
        Boolean read(CborReader in) throws IOException {
            return in.readBoolean();
        }
    }

    private static final class Text extends Codec<String> {
        Text() {
            super(null);
        }

        @Override
        void write(String value, JsonGenerator out) {
            out.writeString(value);
        }

        @Override
        String read(CborReader in) throws IOException {
            return in.readText();
        }
    }

    private static final class Bytes extends Codec<byte[]> {
        Bytes() {
            super(null);
        }

        @Override
        void write(byte[] value, JsonGenerator out) {
            out.writeBinary(value);
        }

        @Override
        byte[] read(CborReader in) throws IOException {
            return in.readBytes();
        }
    }
}
