package org.quorate.systemtest.gfs2;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.LoopDevice;

/**
 * The disk that all nodes and their virtual machines see.
 *
 * @param tools the folder of mkfs.gfs2 and fsck.gfs2
 */
record SharedDisk(LoopDevice device, Path tools) implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Pattern PROGRESS = Pattern.compile("Initializing fsck|Validating resource group index\\."
            + "|Level 1 resource group check: .*|\\(level 1 passed\\)|Starting \\w+|Reconciling bitmaps\\."
            + "|\\w+ completed in .*|\\d+ percent complete\\.|");

    /** Makes an empty one. */
    static SharedDisk create(Path file, Path tools) throws Exception {
        var device = LoopDevice.create(file);
        device.resize("256M");
        return new SharedDisk(device, tools);
    }

    /** Makes the GFS2 {@code shop:files} with small journals. */
    void format(int journals) {
        Output.of(LIMIT, List.of(tools + "/mkfs.gfs2", "-q", "-O", "-K", "-p", "lock_dlm", "-t", "shop:files",
                "-j", Integer.toString(journals), "-J", "8", device.path().toString())).text();
    }

    /** The first logical volume, which LVM puts behind 1 MiB of metadata. */
    SharedDisk firstVolume() throws IOException {
        return new SharedDisk(device.from(1 << 20), tools);
    }

    /** The device's major and minor number, as mknod takes them. */
    String numbers() {
        return Output.of(LIMIT, List.of("stat", "-c", "0x%t 0x%T", device.path().toString())).text();
    }

    /** The complaints of fsck.gfs2, less those about the counters of free space. A correct replay can cause those. */
    List<String> damage() {
        var check = Output.of(LIMIT, List.of("sh", "-c", "blockdev --flushbufs $1; \"$0\" -n $1 2>&1",
                tools + "/fsck.gfs2", device.path().toString()));
        if (check.success()) {
            return List.of();
        }
        String[] aroundCounters = check.out().split("The statfs file is wrong", 2);
        var complaints = aroundCounters[0].lines().filter(PROGRESS.asMatchPredicate().negate())
                .map(line -> "fsck.gfs2: " + line).toList();
        return complaints.isEmpty() && aroundCounters.length == 1
                ? List.of("fsck.gfs2 ends with " + check.status()) : complaints;
    }

    @Override
    public void close() throws IOException {
        device.close();
    }
}
