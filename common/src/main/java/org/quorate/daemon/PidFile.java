package org.quorate.daemon;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.quorate.system.Paths;
import org.quorate.system.PrivateLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The claim of the one daemon of a name on a node: a {@link PrivateLock}, and a pid file that every user can read.
 *
 * <p>Daemons up to release 0.5.0 know only a write lock on the pid file, so this respects and holds that too. Other
 * users can take only read locks there. Those do not conflict with the read lock that looks for such a daemon, and they
 * stay behind on the old file when it is replaced.
 */
final class PidFile {
    private static final Logger LOG = LoggerFactory.getLogger(PidFile.class);

    private final Path file;
    /** In the order of their release. */
    private final List<Closeable> locks;

    private PidFile(Path file, List<Closeable> locks) {
        this.file = file;
        this.locks = locks;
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
            // It stays locked, since an older daemon may have opened it just before it is replaced.
            var former = FileChannel.open(file, CREATE, READ, WRITE);
            if (former.tryLock(0, Long.MAX_VALUE, true) == null) {
                throw alreadyRunning(file, name);
            }
            return new PidFile(file, List.of(replace(file), former, own.get()));
        } catch (IOException failed) {
            throw new StartFailure(ExitStatus.FAILED, file + ": cannot write: " + failed.getMessage()
                    + "; is " + name + " run as root?");
        }
    }

    /** The new file is locked before another user can open it. */
    private static FileChannel replace(Path file) throws IOException {
        Path fresh = file.resolveSibling("." + file.getFileName() + ".new");
        Files.deleteIfExists(fresh);
        try {
            var channel = FileChannel.open(fresh, Set.of(CREATE_NEW, WRITE),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            channel.lock();
            channel.write(ByteBuffer.wrap((ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII)));
            Files.setPosixFilePermissions(fresh, PosixFilePermissions.fromString("rw-r--r--"));
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
            return channel;
        } finally {
            Files.deleteIfExists(fresh);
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

    /** Removes the file, and releases the locks. */
    void release() {
        try {
            Files.deleteIfExists(file);
            for (var lock : locks) {
                lock.close();
            }
        } catch (IOException failed) {
            LOG.warn("{}: cannot remove: {}", file, failed.getMessage());
        }
    }
}
