package org.quorate.qdisk;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import org.quorate.qdisk.disk.DeviceScan;
import org.quorate.qdisk.disk.DiskHeader;
import org.quorate.system.Paths;

/** The output of {@code mkqdisk -L} and {@code -f}, in the format of RHCS: scripts read it. */
record DiskListing(Paths paths, PrintStream out, PrintStream err) {
    /**
     * Lists the disks with a label, or all.
     *
     * @param only the one device or file to look at, instead of all block devices
     * @throws IOException if there is none
     */
    void print(Optional<String> label, Optional<Path> only, boolean withBlocks) throws IOException {
        var scan = only.map(DeviceScan::of).orElseGet(() -> DeviceScan.of(paths));
        scan.unanswered().forEach(device -> err.println("mkqdisk: " + device + " does not answer; check the storage"));
        var disks = label.map(scan::labelled).orElse(scan.disks());
        if (disks.isEmpty()) {
            throw new IOException("no quorum disk" + label.map(text -> " with label '" + text + "'").orElse("")
                    + " found" + scan.errorsText()
                    + "; run as root, and check that this node sees the shared storage");
        }
        for (var disk : disks) {
            printHeader(disk.path(), disk.header());
            if (withBlocks) {
                printBlocks(disk);
            }
        }
    }

    private void printHeader(Path device, DiskHeader header) {
        DeviceScan.names(paths, device).forEach(name -> out.println(name + ":"));
        out.println("\tMagic:                " + Integer.toHexString(DiskHeader.MAGIC));
        out.println("\tLabel:                " + header.label());
        out.println("\tCreated:              " + Ctime.of(header.created()));
        out.println("\tHost:                 " + header.host());
        out.println("\tKernel Sector Size:   " + DeviceScan.sectorBytes(paths, device));
        out.println("\tRecorded Sector Size: " + header.sectorBytes());
        if (header.version() == DiskHeader.RHCS) {
            out.println("\tFormat:               Red Hat Cluster Suite; convert it with mkqdisk -c");
        }
        out.println();
    }

    private void printBlocks(DeviceScan.Found disk) {
        if (!disk.header().cluster().isEmpty()) {
            err.println("Cluster: " + disk.header().cluster());
        }
        var blocks = disk.blocks().values();
        blocks.stream().filter(stored -> stored.status().counter() > 0).forEach(stored -> {
            var block = stored.status();
            boolean evicted = blocks.stream().anyMatch(by -> by.status().evicts(block.node(), block.incarnation()));
            err.println("Status block for node " + block.node());
            err.println("\tLast updated by node " + block.node());
            err.println("\tLast updated on " + Ctime.of(stored.written()));
            err.println("\tState: " + (evicted ? "Evicted" : block.state().word()));
            err.println("\tFlags: 0000");
            err.println("\tScore: " + block.score() + "/" + block.maxScore());
            err.println("\tAverage Cycle speed: " + seconds(stored.averageCycle()));
            err.println("\tLast Cycle speed: " + seconds(stored.lastCycle()));
            err.println("\tIncarnation: " + HexFormat.of().toHexDigits(block.incarnation()));
        });
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%d.%06d seconds", time.toSeconds(), time.toNanosPart() / 1000);
    }
}
