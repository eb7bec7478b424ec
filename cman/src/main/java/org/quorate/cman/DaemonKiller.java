package org.quorate.cman;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.protocol.cman.WatchedDaemon;
import org.quorate.system.Paths;
import org.quorate.system.ProcessOwner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Kills a silent daemon of this node, by the number in its pid file. */
record DaemonKiller(Paths paths) {
    private static final Logger LOG = LoggerFactory.getLogger(DaemonKiller.class);

    /** Returns at once. */
    void kill(WatchedDaemon daemon) {
        Thread.ofVirtual().name("kill-" + daemon.program()).start(() -> {
            var file = paths.pidFile(daemon.program());
            try {
                var process = ProcessOwner.namedIn(file).flatMap(ProcessHandle::of);
                if (process.isEmpty() || !hasOpen(process.get(), file) || !process.get().destroyForcibly()) {
                    LOG.error("cannot restart {}: {} does not name its process", daemon.program(), file);
                }
            } catch (IOException | UncheckedIOException failed) {
                LOG.error("cannot restart {}: {}", daemon.program(), failed.toString());
            }
        });
    }

    /** A daemon keeps its pid file open. From another PID namespace, its number would name a stranger here. */
    private static boolean hasOpen(ProcessHandle process, Path file) throws IOException {
        try (var descriptors = Files.list(Path.of("/proc", Long.toString(process.pid()), "fd"))) {
            return descriptors.anyMatch(descriptor -> leadsTo(descriptor, file));
        }
    }

    private static boolean leadsTo(Path descriptor, Path file) {
        try {
            return Files.readSymbolicLink(descriptor).endsWith(file.getFileName());
        } catch (IOException closed) {
            return false;
        }
    }
}
