package org.quorate.fenced;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How often this node has cut off one that it had not heard; kept over its starts, in {@code fenced.memory}. */
final class FenceMemory {
    private static final Logger LOG = LoggerFactory.getLogger(FenceMemory.class);

    private final Path file;

    FenceMemory(Paths paths) {
        file = paths.stateFolder().resolve("fenced.memory");
    }

    /** What was last kept; 0 where there is nothing, or nothing of use. */
    int recall() {
        try {
            var text = Files.exists(file) ? Files.readString(file, StandardCharsets.US_ASCII).strip() : "0";
            return text.matches("[0-9]{1,6}") ? Integer.parseInt(text) : 0;
        } catch (IOException unreadable) {
            LOG.warn("{}: cannot read: {}; ignoring the file", file, unreadable.getMessage());
            return 0;
        }
    }

    /** Keeps it, by a thread of its own: a disk that hangs must not hold up fencing. */
    void keep(int times) {
        Thread.ofVirtual().name("fence-memory").start(() -> {
            synchronized (this) {
                try {
                    Files.createDirectories(file.getParent());
                    AtomicFile.write(file, (times + "\n").getBytes(StandardCharsets.US_ASCII), 0600);
                } catch (IOException failed) {
                    LOG.error("{}: cannot write: {}", file, failed.getMessage());
                }
            }
        });
    }
}
