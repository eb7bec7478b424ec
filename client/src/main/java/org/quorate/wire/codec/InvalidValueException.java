package org.quorate.wire.codec;

import java.io.IOException;

/** Well-formed CBOR that is not a value of the expected type. */
public final class InvalidValueException extends IOException {
    private static final long serialVersionUID = 1L;

    InvalidValueException(String message) {
        super(message);
    }

    InvalidValueException(String message, Throwable cause) {
        super(message, cause);
    }
}
