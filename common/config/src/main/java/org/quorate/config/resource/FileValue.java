package org.quorate.config.resource;

import java.util.Optional;

/** A parameter whose value stands in a file of each node, written as {@code from-file:/etc/shop/password}. */
public final class FileValue {
    /** The beginning of such a value in cluster.conf. */
    public static final String PREFIX = "from-file:";

    private FileValue() {}

    /** The path of the file, if the value names one. */
    public static Optional<String> pathIn(String value) {
        return value.startsWith(PREFIX) ? Optional.of(value.substring(PREFIX.length()).strip()) : Optional.empty();
    }
}
