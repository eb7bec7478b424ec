package org.quorate.rgmanager.agent;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.system.FileNames;
import org.quorate.system.LogAccess;
import org.quorate.system.LogLimit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files that take the output of starts, and of the daemons that they leave running. Their size is watched, because
 * anything stricter harms those daemons: a pipe breaks when rgmanager ends, and RLIMIT_FSIZE applies to their data too.
 */
final class OutputFiles implements AutoCloseable {
    static final long MOST_BYTES = 8 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(OutputFiles.class);
    private static final String PREFIX = "agent-";
    /** Ours, those that the agents of servers open themselves, and those of drills and patches. */
    private static final String WATCHED = "{" + PREFIX + "*,*:*,postgres-*,patch,walk}.log";
    private static final Duration SWEEP = Duration.ofSeconds(10);
    private static final Duration CLOSE_WATCH = Duration.ofMillis(100);

    private final Path folder;
    /** The files that were just opened or cut, each with the end of its close watch. */
    private final Map<Path, TimeLimit> busy = new ConcurrentHashMap<>();
    /** The files whose cut was logged since their start; a flood must not move on to rgmanager's log. */
    private final Set<Path> reported = ConcurrentHashMap.newKeySet();
    /** A platform thread, because the disk may hang. */
    private final Thread watcher = Thread.ofPlatform().daemon().name("agent-output").unstarted(this::watch);

    private OutputFiles(Path folder) {
        this.folder = folder;
    }

    /** Begins to watch a folder, including the files of an earlier rgmanager. */
    static OutputFiles in(Path folder) {
        var files = new OutputFiles(folder);
        files.watcher.start();
        return files;
    }

    /** Empties the resource's file. If it were deleted, a process that still has it open could fill the disk unseen. */
    ProcessBuilder.Redirect emptied(RunAgent run) {
        Path file = fileOf(run);
        try {
            if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                Files.deleteIfExists(file);
            }
            LogAccess.create(file);
            Files.write(file, new byte[0]);
            // A script fails if its last command cannot print. Some file systems report no size at all.
            if (file.toFile().getFreeSpace() < OutputExcerpt.MOST && file.toFile().getTotalSpace() > 0) {
                throw new IOException("its file system is full");
            }
        } catch (IOException unwritable) {
            // A service is worth more than what it says.
            LOG.warn("cannot write {}, so agent output is lost: {}", file, unwritable.toString());
            return ProcessBuilder.Redirect.DISCARD;
        }
        reported.remove(file);
        boolean idle = busy.isEmpty();
        busy.put(file, TimeLimit.of(SWEEP));
        if (idle) {
            LockSupport.unpark(watcher);
        }
        return ProcessBuilder.Redirect.appendTo(file.toFile());
    }

    /** Copies what the resource's file holds now, and closes the sink. A daemon may go on writing to the file. */
    void copy(RunAgent run, OutputStream sink) {
        try (sink; var in = Files.newInputStream(fileOf(run))) {
            var buffer = new byte[OutputExcerpt.MOST];
            for (long left = Math.min(Files.size(fileOf(run)), MOST_BYTES); left > 0; left -= buffer.length) {
                sink.write(buffer, 0, in.readNBytes(buffer, 0, buffer.length));
            }
        } catch (IOException unreadable) {
            LOG.info("{} cannot be read: {}", fileOf(run), unreadable.toString());
        }
    }

    private Path fileOf(RunAgent run) {
        // Else postgres "8-a" and postgres-8 "a" would share a file.
        String type = FileNames.of(run.type()).replace("-", "%2D");
        return folder.resolve(PREFIX + type + "-" + FileNames.of(run.name()) + ".log");
    }

    private void watch() {
        while (!watcher.isInterrupted()) {
            sweep();
            for (var next = TimeLimit.of(SWEEP); !next.hasPassed() && !watcher.isInterrupted();) {
                LockSupport.parkNanos((busy.isEmpty() ? next.left() : CLOSE_WATCH).toNanos());
                busy.keySet().forEach(this::limit);
                busy.values().removeIf(TimeLimit::hasPassed);
            }
        }
    }

    private void sweep() {
        try (var files = Files.newDirectoryStream(folder, WATCHED)) {
            files.forEach(this::limit);
        } catch (IOException | DirectoryIteratorException unreadable) {
            LOG.debug("cannot list {}: {}", folder, unreadable.toString());
        }
    }

    private void limit(Path file) {
        long most = file.getFileName().toString().startsWith(PREFIX) ? MOST_BYTES : LogLimit.LOG_BYTES;
        try {
            if (new LogLimit(file, most).enforce()) {
                busy.put(file, TimeLimit.of(SWEEP));
                if (reported.add(file)) {
                    LOG.warn("{} is cut whenever it exceeds {} MiB; give its writer a log file of its own", file,
                            most >> 20);
                }
            }
        } catch (IOException failed) {
            if (reported.add(file)) {
                LOG.warn("{} exceeds {} MiB, and saving or cutting it failed: {}", file, most >> 20, failed.toString());
            }
        }
    }

    @Override
    public void close() {
        watcher.interrupt();
    }
}
