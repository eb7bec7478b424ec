package org.quorate.wire.codec;

import java.io.IOException;
import tools.jackson.core.JsonGenerator;

/**
 * How values of one type are written and read. Made once for a type; any thread may use it.
 *
 * @param <T> the type
 */
abstract class Codec<T> {
    /** What a value is that is missing, or was nothing. */
    private final T missing;

    Codec(T missing) {
        this.missing = missing;
    }

    /** Writes a value that is something. */
    abstract void write(T value, JsonGenerator out);

    /** Reads the next value, which must not be null. */
    abstract T read(CborReader in) throws IOException;

    final T missing() {
        return missing;
    }

    /** Writes a value or nothing. */
    @SuppressWarnings("unchecked")  // by their making, codecs meet values of their types alone
    final void put(Object value, JsonGenerator out) {
        if (value == null) {
            out.writeNull();
        } else {
            write((T) value, out);
        }
    }

    /** Reads a value or nothing. */
    final T take(CborReader in) throws IOException {
        return in.acceptNull() ? missing : read(in);
    }
}
