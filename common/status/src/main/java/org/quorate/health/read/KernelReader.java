package org.quorate.health.read;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.quorate.essential.MountView;
import org.quorate.protocol.kernel.KernelReport;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.protocol.kernel.KernelStatusFile;
import org.quorate.system.Paths;

/** Finds out what waits in this node's kernel. It asks no daemon and touches no mount, since both may hang. */
public record KernelReader(Paths paths) {
    /** Each mount and unmount stops a lockspace on all nodes, usually for a second or less. */
    private static final Duration ORDINARY_CHANGE = Duration.ofSeconds(5);

    /** The report now; empty if dlmd has not been asked to control the kernel's lock manager. */
    public Optional<KernelReport> read() {
        return KernelStatusFile.read(paths)
                .map(status -> report(status, System.nanoTime(), System.currentTimeMillis()));
    }

    KernelReport report(KernelStatus status, long nowNanos, long nowMs) {
        return new KernelReport(status.trouble(), status.lockspaces().stream()
                .filter(one -> one.waits() != KernelStatus.Wait.NONE).map(one -> {
                    var waited = Duration.ofNanos(nowNanos - one.sinceNanos());
                    // In whole seconds, so that two readings give the same time.
                    long sinceMs = (nowMs - waited.toMillis()) / 1000 * 1000;
                    return new KernelReport.Waiting(one.name(), mountPoint(one.name()).orElse(""), one.isFrozen(),
                            one.waits(), one.awaited(), sinceMs, waited.compareTo(ORDINARY_CHANGE) >= 0);
                }).toList(), status.journals());
    }

    /** Where the file system of a lockspace is mounted. GFS2 has its device number in sysfs, under CLUSTER:NAME. */
    public Optional<String> mountPoint(String lockspace) {
        try (var tables = Files.list(paths.at("sys/fs/gfs2"))) {
            Optional<Path> table = tables.filter(one -> one.getFileName().toString().endsWith(":" + lockspace))
                    .findFirst();
            return table.isEmpty() ? Optional.empty()
                    : MountView.firstPointOf(paths.root(), Files.readString(table.get().resolve("id")).strip());
        } catch (IOException | UncheckedIOException notMounted) {
            return Optional.empty();
        }
    }
}
