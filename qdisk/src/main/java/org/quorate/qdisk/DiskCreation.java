package org.quorate.qdisk;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;
import org.quorate.config.xml.ClusterFile;
import org.quorate.qdisk.core.DiskState;
import org.quorate.qdisk.core.StatusBlock;
import org.quorate.qdisk.disk.BlockDevice;
import org.quorate.qdisk.disk.DeviceScan;
import org.quorate.qdisk.disk.DiskContents;
import org.quorate.qdisk.disk.DiskHeader;
import org.quorate.qdisk.disk.ExclusiveOpen;
import org.quorate.qdisk.disk.StoredBlock;
import org.quorate.system.Paths;
import org.quorate.time.Clock;

/** {@code mkqdisk -c}: all checks, then the question, and only then the first write. */
record DiskCreation(Paths paths, InputStream in, PrintStream out) {
    private static final Duration POLL = Duration.ofMillis(200);

    void create(Path path, String label, boolean force) throws IOException {
        try (var device = BlockDevice.open(path, true)) {
            if (ExclusiveOpen.isBusy(path)) {
                throw new IOException(path + " is mounted, or in use by swap, LVM, RAID or multipath; release it or"
                        + " name another device");
            }
            var cluster = clusterName();
            var contents = device.read();
            var foreign = contents.header().filter(header -> header.isForeignTo(cluster));
            if (foreign.isPresent() && !force) {
                throw new IOException(path + " is the quorum disk of cluster " + foreign.get().cluster()
                        + "; name another device, or add -F if that cluster no longer needs it");
            }
            refuseDuplicateLabel(path, label);
            refuseIfInUse(path, device, contents);
            if (confirmed(path, label, contents)) {
                var header = new DiskHeader(DiskHeader.VERSION, new SecureRandom().nextLong(), Instant.now(),
                        DeviceScan.sectorBytes(paths, path), label,
                        Files.readString(Path.of("/proc/sys/kernel/hostname")).strip(), cluster);
                device.format(header, node -> out.println("Initializing status block for node " + node + "..."));
            } else {
                out.println("Good thinking.");
            }
        }
    }

    /** Empty without a cluster.conf; the first qdiskd then enters its cluster. */
    private String clusterName() throws IOException {
        return Files.notExists(paths.clusterConf()) ? "" : ClusterFile.parse(ClusterFile.bytes(paths.clusterConf()))
                .root().flatMap(root -> root.attribute("name")).orElse("");
    }

    private void refuseDuplicateLabel(Path path, String label) throws IOException {
        for (var other : DeviceScan.of(paths).labelled(label)) {
            if (!DeviceScan.isSameDevice(other.path(), path)) {
                throw new IOException(other.path() + " already has the label '" + label + "'; choose another");
            }
        }
    }

    /** Watches the nodes that have not stopped cleanly for as long as their peers would. */
    private static void refuseIfInUse(Path path, BlockDevice device, DiskContents before) throws IOException {
        var watch = before.blocks().values().stream().map(StoredBlock::status)
                .filter(block -> block.state() != DiskState.STOPPED).map(StatusBlock::timeout)
                .max(Duration::compareTo).orElse(Duration.ZERO);
        var end = Clock.MONOTONIC.now().plus(watch);
        while (Clock.MONOTONIC.now().isBefore(end)) {
            LockSupport.parkNanos(POLL.toNanos());
            if (!device.read().blocks().equals(before.blocks())) {
                throw new IOException(path + " is in use by a running qdiskd; stop qdiskd on all nodes first");
            }
        }
    }

    private boolean confirmed(Path path, String label, DiskContents contents) throws IOException {
        out.println("Writing new quorum disk label '" + label + "' to " + path + ".");
        contents.header().filter(header -> header.version() == DiskHeader.RHCS)
                .map(header -> "the Red Hat Cluster Suite quorum disk '" + header.label() + "', created on "
                        + header.host() + "; RHCS cannot read the new format")
                .or(contents::foreignData).ifPresent(data -> out.println("Warning: " + path + " holds " + data));
        out.print("WARNING: About to destroy all data on " + path + "; proceed [N/y] ? ");
        out.flush();
        boolean yes = in.read() == 'y';
        if (yes && contents.header().isPresent()) {
            out.println("Warning: Initializing previously initialized partition");
        }
        return yes;
    }
}
