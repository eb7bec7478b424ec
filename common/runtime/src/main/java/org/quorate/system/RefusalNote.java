package org.quorate.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The reason why cmand has ended instead of joining, kept for the commands until its next start or a reboot.
 *
 * @param paths of this node
 */
public record RefusalNote(Paths paths) {
    /** Leaves the reason, which is one line, for all users to read. */
    public void write(String why) throws IOException {
        AtomicFile.write(file(), (why + "\n").getBytes(UTF_8), 0644);
    }

    /** Removes the reason, if there is one. */
    public void remove() throws IOException {
        Files.deleteIfExists(file());
    }

    /** The reason; empty if there is none, or this user cannot read it. */
    public Optional<String> read() {
        try {
            return Optional.of(Files.readString(file()).strip());
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    private Path file() {
        return paths.runFolder().resolve("cmand.refused");
    }
}
