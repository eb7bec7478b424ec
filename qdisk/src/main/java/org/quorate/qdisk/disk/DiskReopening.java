package org.quorate.qdisk.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.quorate.qdisk.core.QdiskEvent;
import org.quorate.qdisk.core.RecordArea;
import org.quorate.qdisk.core.StatusBlock;
import org.quorate.system.Paths;
import org.quorate.time.Moment;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the cycles of a disk, and opens it anew when its device fails or multipath claims it. For one thread.
 *
 * <p>The search runs in the background, because a scan can take longer than a node may be silent. The device changes
 * only between two cycles: a write that still hung on the old one could later overwrite a newer claim.
 */
public final class DiskReopening implements DiskCycles {
    private static final Logger LOG = LoggerFactory.getLogger(DiskReopening.class);
    private static final Duration PAUSE_WHILE_FAILING = Duration.ofSeconds(2);
    private static final Duration PAUSE_WHILE_WORKING = Duration.ofSeconds(10);

    private final Paths paths;
    private final SharedDisk disk;
    private final Optional<Path> configured;
    private final DeviceScan.Scanner scanner;
    private final Executor background;
    /** The open device under the kernel's name, which a link in cluster.conf may stop pointing to. */
    private Path device;
    /** The latest search; completed and empty once its result has been taken. */
    private CompletableFuture<Optional<Opened>> search = CompletableFuture.completedFuture(Optional.empty());
    private Optional<Moment> lastSearch = Optional.empty();

    private record Opened(Path path, Path device, BlockDevice blocks) {}

    /**
     * Takes over an open disk.
     *
     * @param configured the only path to try; empty if the disk is named by its label
     * @param background runs work that may hang
     */
    public DiskReopening(Paths paths, SharedDisk disk, Optional<Path> configured, Executor background) {
        this.paths = paths;
        this.disk = disk;
        this.configured = configured;
        this.background = background;
        scanner = new DeviceScan.Scanner(paths);
        device = resolved(disk.path());
    }

    @Override
    public String name() {
        return disk.path().toString();
    }

    @Override
    public QdiskEvent.DiskRead cycle(Optional<StatusBlock> write, RecordArea area, Moment now) throws IOException {
        if (search.isDone()) {
            search.join().ifPresent(this::moveTo);
            search = CompletableFuture.completedFuture(Optional.empty());
        }
        try {
            var read = disk.cycle(write, area);
            if (DeviceScan.isHeld(paths, device)) {
                searchAfter(PAUSE_WHILE_WORKING, now);
            }
            return read;
        } catch (IOException failed) {
            searchAfter(PAUSE_WHILE_FAILING, now);
            throw failed;
        }
    }

    private void searchAfter(Duration pause, Moment now) {
        boolean idle = search.isDone() && search.join().isEmpty();
        if (idle && lastSearch.filter(last -> now.isBefore(last.plus(pause))).isEmpty()) {
            lastSearch = Optional.of(now);
            var identity = disk.identity();
            search = CompletableFuture.supplyAsync(() -> find(identity), background);
        }
    }

    private Optional<Opened> find(Predicate<DeviceScan.Found> identity) {
        var matches = configured.map(DeviceScan::of).orElseGet(scanner::scan).disks().stream().filter(identity)
                .map(DeviceScan.Found::path).toList();
        // Several are paths that multipath has not claimed yet, or copies.
        if (matches.size() != 1) {
            return Optional.empty();
        }
        var path = matches.getFirst();
        try {
            return Optional.of(new Opened(path, resolved(path), BlockDevice.open(path, true)));
        } catch (IOException gone) {
            LOG.debug("{}", gone.getMessage());
            return Optional.empty();
        }
    }

    private void moveTo(Opened next) {
        if (!next.device().equals(device)) {
            LOG.info("The quorum disk has moved from {} to {}", device, next.device());
        }
        device = next.device();
        var former = disk.moveTo(next.path(), next.blocks());
        background.execute(() -> close(former));
    }

    private static void close(BlockDevice former) {
        try {
            former.close();
        } catch (IOException failed) {
            LOG.debug("cannot close the former device: {}", failed.getMessage());
        }
    }

    private static Path resolved(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException gone) {
            return path;
        }
    }
}
