package org.quorate.daemon;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;
import org.quorate.system.PrivateLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The claim of the one daemon of a name on a node: a {@link PrivateLock}, and a pid file that every user can read.
 */
final class PidFile {
    private static final Logger LOG = LoggerFactory.getLogger(PidFile.class);
    private static final int MODE = 0644;

    private final Path file;
    private final Closeable lock;

    private PidFile(Path file, Closeable lock) {
        this.file = file;
        this.lock = lock;
    }

    /**
     * Makes this process the one. After a failure the process must end, which releases what it has locked.
     *
     * @throws StartFailure when another is already, or the file cannot be written
     */
    static PidFile claim(Paths paths, String name) throws StartFailure {
        Path file = paths.pidFile(name);
        try {
            Files.createDirectories(file.getParent());
            var own = PrivateLock.tryTake(paths, name);
            if (own.isEmpty()) {
                throw alreadyRunning(file, name);
            }
            AtomicFile.write(file, (ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII), MODE);
            return new PidFile(file, own.get());
        } catch (IOException failed) {
            throw new StartFailure(ExitStatus.FAILED, file + ": cannot write: " + failed.getMessage()
                    + "; is " + name + " run as root?");
        }
    }

    private static StartFailure alreadyRunning(Path file, String name) throws IOException {
        String pid;
        try {
            pid = Files.readString(file).strip();
        } catch (NoSuchFileException startingOrEnding) {
            pid = "";
        }
        return new StartFailure(ExitStatus.ALREADY_RUNNING,
                name + " is already running" + (pid.isEmpty() ? "" : " as process " + pid) + " (" + file + ")");
    }

    /** Removes the file, and releases the lock. */
    void release() {
        try {
            Files.deleteIfExists(file);
            lock.close();
        } catch (IOException failed) {
            LOG.warn("{}: cannot remove: {}", file, failed.getMessage());
        }
    }
}
