package org.quorate.qdisk;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.config.network.ArbiterAddress;
import org.quorate.protocol.cman.NodeId;
import org.quorate.qdisk.disk.DeviceScan;
import org.quorate.qdisk.disk.DiskCycles;
import org.quorate.qdisk.disk.DiskReopening;
import org.quorate.qdisk.disk.SharedDisk;
import org.quorate.qdisk.network.ArbiterDisk;
import org.quorate.qdisk.network.ArbiterLink;
import org.quorate.system.Paths;
import org.quorate.system.StateLine;
import org.quorate.wire.arbiter.ArbiterKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds and opens the configured disk. It may be tried again and again: a device that hangs ties up one thread. */
final class DiskSearch {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSearch.class);
    private static final Duration DEVICE_LIMIT = Duration.ofSeconds(30);
    /** The other daemons start after the first attempt, and a dead name server must not hold them up. */
    private static final Duration ARBITER_LIMIT = Duration.ofSeconds(5);

    private final Paths paths;
    private final NodeId self;
    private final StateLine lastUsed;
    private final DeviceScan.Scanner scanner;
    /** Attempts to open a device or an arbiter whose result has not been taken yet. */
    private final Map<String, FutureTask<DiskCycles>> openings = new HashMap<>();

    DiskSearch(Paths paths, NodeId self) {
        this.paths = paths;
        this.self = self;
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
    DiskCycles open(QuorumDiskConfig config, String cluster) throws IOException {
        if (config.arbiter().isPresent()) {
            return openArbiter(config.arbiter().get(), cluster, config.timing());
        }
        var disk = openDevice(config, cluster);
        try {
            lastUsed.write(nameOf(config));
        } catch (IOException failed) {
            LOG.warn("{}: cannot write: {}; the next start will not wait for the disk", lastUsed.file(),
                    failed.getMessage());
        }
        return disk;
    }

    private DiskCycles openArbiter(ArbiterAddress address, String cluster, QuorumDiskConfig.Timing timing)
            throws IOException {
        return openWithin(ARBITER_LIMIT, "arbiter " + address, "check the name server and the network", () -> {
            var key = ArbiterKey.read(paths.configFolder().resolve(ArbiterKey.FILE), cluster);
            // Half of the timeout leaves time to replace a connection that has died silently.
            var link = new ArbiterLink(address, key, self, timing.timeout().dividedBy(2), ArbiterLink.NAME_SERVICE);
            link.read();
            return new ArbiterDisk(link);
        });
    }

    private DiskCycles openDevice(QuorumDiskConfig config, String cluster) throws IOException {
        var path = config.label().isPresent() ? scanner.scan().only(config.label().get())
                : paths.at(config.device().orElseThrow());
        return openWithin(DEVICE_LIMIT, path.toString(), "check the storage", () -> {
            var disk = SharedDisk.open(path, cluster);
            LOG.info("Quorum Partition: {} Label: {}", path, disk.label());
            if (Files.isRegularFile(path)) {
                LOG.warn("{} is a file, not a block device: make sure that all nodes share it", path);
            }
            return new DiskReopening(paths, disk, config.label().isPresent() ? Optional.empty() : Optional.of(path),
                    task -> Thread.ofPlatform().daemon().name("reopen").start(task));
        });
    }

    private DiskCycles openWithin(Duration limit, String name, String remedy, Callable<DiskCycles> open)
            throws IOException {
        var opening = openings.computeIfAbsent(name, _ -> {
            var task = new FutureTask<>(open);
            Thread.ofPlatform().daemon().name("open").start(task);
            return task;
        });
        try {
            var disk = opening.get(limit.toSeconds(), TimeUnit.SECONDS);
            openings.remove(name);
            return disk;
        } catch (ExecutionException failed) {
            openings.remove(name);
            throw new IOException(failed.getCause().getMessage(), failed);
        } catch (TimeoutException | InterruptedException hangs) {
            throw new IOException(name + " gave no answer within " + limit.toSeconds() + " s; " + remedy, hangs);
        }
    }

    private static String nameOf(QuorumDiskConfig config) {
        return config.label().map(label -> "label " + label)
                .orElseGet(() -> "device " + config.device().orElseThrow()).strip();
    }
}
