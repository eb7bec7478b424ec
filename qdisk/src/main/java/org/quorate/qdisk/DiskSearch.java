package org.quorate.qdisk;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.qdisk.disk.DeviceScan;
import org.quorate.qdisk.disk.SharedDisk;
import org.quorate.system.Paths;
import org.quorate.system.StateLine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds and opens the configured disk. It may be tried again and again: a device that hangs ties up one thread. */
final class DiskSearch {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSearch.class);
    private static final Duration OPEN_LIMIT = Duration.ofSeconds(30);

    private final Paths paths;
    private final StateLine lastUsed;
    private final DeviceScan.Scanner scanner;
    /** Attempts to open a device whose result has not been taken yet. */
    private final Map<Path, FutureTask<SharedDisk>> openings = new HashMap<>();

    DiskSearch(Paths paths) {
        this.paths = paths;
        lastUsed = new StateLine(paths.stateFolder().resolve("quorum-disk"));
        scanner = new DeviceScan.Scanner(paths);
    }

    /** Whether this node has run with this disk before, so that its absence is no mistake in cluster.conf. */
    boolean wasUsed(QuorumDiskConfig config) {
        return lastUsed.read().equals(nameOf(config));
    }

    /**
     * Opens the disk, and records it for the next start.
     *
     * @throws IOException with one line for the administrator
     */
    SharedDisk open(QuorumDiskConfig config, String cluster) throws IOException {
        var disk = open(config.label().isPresent() ? scanner.scan().only(config.label().get())
                : paths.at(config.device().orElseThrow()), cluster);
        try {
            lastUsed.write(nameOf(config));
        } catch (IOException failed) {
            LOG.warn("{}: cannot write: {}; the next start will not wait for the disk", lastUsed.file(),
                    failed.getMessage());
        }
        return disk;
    }

    private SharedDisk open(Path path, String cluster) throws IOException {
        var opening = openings.computeIfAbsent(path, _ -> {
            var task = new FutureTask<>(() -> SharedDisk.open(path, cluster));
            Thread.ofPlatform().daemon().name("open").start(task);
            return task;
        });
        try {
            var disk = opening.get(OPEN_LIMIT.toSeconds(), TimeUnit.SECONDS);
            openings.remove(path);
            return disk;
        } catch (ExecutionException failed) {
            openings.remove(path);
            throw new IOException(failed.getCause().getMessage(), failed);
        } catch (TimeoutException | InterruptedException hangs) {
            throw new IOException(path + " gave no answer within " + OPEN_LIMIT.toSeconds() + " s; check the storage",
                    hangs);
        }
    }

    private static String nameOf(QuorumDiskConfig config) {
        return config.label().map(label -> "label " + label)
                .orElseGet(() -> "device " + config.device().orElseThrow()).strip();
    }
}
