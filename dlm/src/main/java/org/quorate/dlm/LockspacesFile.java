package org.quorate.dlm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.system.AtomicFile;

/**
 * The file that lists the lockspaces in use, one a line. It outlives a dlmd that fails, and tells whether programs may
 * still rely on its locks. It is in memory, so writing it cannot hang.
 */
final class LockspacesFile {
    private static final int MODE = 0600;

    private final Path file;
    /** The names in the file; empty while that may be an earlier dlmd's. */
    private Optional<List<String>> written = Optional.empty();

    LockspacesFile(Path file) {
        this.file = file;
    }

    /** Failing ends dlmd: it must not grant a lock in a lockspace that is not listed. */
    void update(List<String> names) {
        if (written.isPresent() && written.get().equals(names)) {
            return;
        }
        try {
            if (names.isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                AtomicFile.write(file, (String.join("\n", names) + "\n").getBytes(StandardCharsets.UTF_8), MODE);
            }
            written = Optional.of(names);
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot write " + file, failed);
        }
    }
}
