package org.quorate.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file of one line, which a daemon keeps for its next start. */
public record StateLine(Path file) {
    /** The line; empty if there is none yet, or it cannot be read. */
    public String read() {
        try {
            return Files.readString(file).strip();
        } catch (IOException firstStart) {
            return "";
        }
    }

    /** Stores the line, unless the file has it already. */
    public void write(String line) throws IOException {
        if (!read().equals(line)) {
            Files.createDirectories(file.getParent());
            AtomicFile.write(file, (line + "\n").getBytes(StandardCharsets.UTF_8), 0600);
        }
    }
}
