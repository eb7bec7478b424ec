package org.quorate.conga.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Reads the end of a log of any size with bounded memory. */
public final class FileTail {
    private FileTail() {}

    /** The whole lines within the last bytes; none if the file does not exist. */
    public static List<String> lines(Path file, int bytes) throws IOException {
        try (var in = Files.newInputStream(file)) {
            long skipped = in.skip(Math.max(0, Files.size(file) - bytes));
            return new String(in.readNBytes(bytes), UTF_8).lines().skip(skipped > 0 ? 1 : 0).toList();
        } catch (NoSuchFileException absent) {
            return List.of();
        }
    }
}
