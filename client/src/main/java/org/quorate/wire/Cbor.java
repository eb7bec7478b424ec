package org.quorate.wire;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.OptionalLong;
import org.quorate.wire.codec.Codecs;
import org.quorate.wire.codec.InvalidValueException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.dataformat.cbor.CBORFactory;

/**
 * Records to CBOR and back. A record travels as the map of its components by their names, unless it is {@link Bare} or
 * a {@link Positional}. A name that is not known is passed over and what is missing is nothing, 0 or false, so that
 * neighbouring versions understand each other.
 *
 * <p>A component is a number ({@code int}, {@code long}), {@code boolean}, {@code String}, {@code byte[]}, constant of
 * an enum, record, {@code List}, or {@code Map} or {@code SortedMap} by {@code String} or {@code Integer}.
 */
public final class Cbor {
    private static final CBORFactory FACTORY = new CBORFactory();
    private static final Codecs CODECS = new Codecs(Bare.class, Positional.class);

    private Cbor() {}

    /** The record's bytes. */
    public static byte[] write(Object message) {
        var bytes = new ByteArrayOutputStream();
        try (var out = FACTORY.createGenerator(ObjectWriteContext.empty(), bytes)) {
            CODECS.write(message, out);
        } catch (JacksonException unwritable) {
            throw new IllegalArgumentException("not a message type: " + message.getClass().getName(), unwritable);
        }
        return bytes.toByteArray();
    }

    /**
     * The record that these bytes are.
     *
     * @throws MalformedFrameException when they are none
     */
    public static <T> T read(byte[] payload, Class<T> type) throws MalformedFrameException {
        if (payload.length == 0) {
            throw new MalformedFrameException("an empty " + type.getSimpleName());
        }
        try {
            return CODECS.read(payload, type);
        } catch (InvalidValueException invalid) {
            throw new MalformedFrameException(firstLine(invalid), invalid);
        } catch (IOException | RuntimeException unreadable) {
            throw new MalformedFrameException("no " + type.getSimpleName() + ": " + firstLine(unreadable), unreadable);
        }
    }

    /** One number of a record, which is much faster than reading all of it. Empty if the bytes have none such. */
    public static OptionalLong numberIn(byte[] payload, String component) {
        try {
            return Codecs.numberIn(payload, component);
        } catch (IOException unreadable) {
            return OptionalLong.empty();
        }
    }

    private static String firstLine(Throwable unreadable) {
        return String.valueOf(unreadable.getMessage()).lines().findFirst().orElse("");
    }
}
