package org.quorate.qdisk.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** A deflated text. It is copied and compared in this form, so a cycle costs little while the text stays the same. */
public final class PackedText {
    /** The empty text. */
    public static final PackedText EMPTY = new PackedText(new byte[0]);
    /** The room in a record area. */
    public static final int MAX_BYTES = 3428;
    /** The longest text, in bytes of UTF-8. A lease carries up to 16 of them. */
    static final int MAX_TEXT_BYTES = 32 * 1024;

    /** A zlib stream, or no bytes for the empty text. Never changed. */
    private final byte[] deflated;

    private PackedText(byte[] deflated) {
        this.deflated = deflated;
    }

    /** Deflates a text; empty if it is too long. */
    public static Optional<PackedText> of(String text) {
        if (text.isEmpty()) {
            return Optional.of(EMPTY);
        }
        var plain = text.getBytes(UTF_8);
        try (var deflater = new Deflater(Deflater.BEST_COMPRESSION)) {
            deflater.setInput(plain);
            deflater.finish();
            var room = new byte[MAX_BYTES + 1];
            int length = deflater.deflate(room);
            return plain.length <= MAX_TEXT_BYTES && deflater.finished() && length <= MAX_BYTES
                    ? Optional.of(new PackedText(Arrays.copyOf(room, length))) : Optional.empty();
        }
    }

    /** Takes so many deflated bytes from a buffer. */
    public static PackedText read(ByteBuffer in, int length) {
        var deflated = new byte[length];
        in.get(deflated);
        return new PackedText(deflated);
    }

    /** The deflated bytes. */
    public ByteBuffer bytes() {
        return ByteBuffer.wrap(deflated).asReadOnlyBuffer();
    }

    /** The text; empty if the bytes are malformed or inflate beyond the limit. */
    Optional<String> unpack() {
        if (deflated.length == 0) {
            return Optional.of("");
        }
        try (var inflater = new Inflater()) {
            inflater.setInput(deflated);
            var room = new byte[MAX_TEXT_BYTES + 1];
            int length = inflater.inflate(room);
            return inflater.finished() && length <= MAX_TEXT_BYTES
                    ? Optional.of(new String(room, 0, length, UTF_8)) : Optional.empty();
        } catch (DataFormatException _) {
            return Optional.empty();
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PackedText packed && Arrays.equals(deflated, packed.deflated);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(deflated);
    }

    @Override
    public String toString() {
        return deflated.length + " bytes";
    }
}
