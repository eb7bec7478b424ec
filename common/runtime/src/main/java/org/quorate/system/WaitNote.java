package org.quorate.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** What a starting daemon waits for. It has no socket yet, so the commands read this file instead. */
public record WaitNote(Paths paths) {
    /** Leaves one line for all users to read, for as long as this process lives. */
    public void write(String line) throws IOException {
        AtomicFile.write(file(), (ProcessHandle.current().pid() + "\n" + line + "\n").getBytes(UTF_8), 0644);
    }

    /** The wait is over. */
    public void remove() throws IOException {
        Files.deleteIfExists(file());
    }

    /** The line; empty if no daemon waits. */
    public Optional<String> read() {
        try {
            return Files.readAllLines(file()).stream().skip(1).findFirst()
                    .filter(_ -> ProcessOwner.namedIn(file()).isPresent());
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    private Path file() {
        return paths.runFolder().resolve("waiting");
    }
}
