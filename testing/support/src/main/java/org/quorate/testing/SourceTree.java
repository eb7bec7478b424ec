package org.quorate.testing;

import java.nio.file.Path;

/** The repository that the tests were built from. */
public final class SourceTree {
    private SourceTree() {}

    /** A file or folder, by its path from the root. */
    public static Path at(String path) {
        return Path.of(System.getProperty("quorate.source"), path).toAbsolutePath().normalize();
    }
}
