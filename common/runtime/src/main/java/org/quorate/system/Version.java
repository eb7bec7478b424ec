package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The version of Quorate, which the build copies from the parent pom. */
public final class Version {
    /** Such as {@code 0.2.0}. */
    public static final String NUMBER = read();

    private Version() {}

    private static String read() {
        try (var in = Version.class.getResourceAsStream("version")) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII).strip();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
