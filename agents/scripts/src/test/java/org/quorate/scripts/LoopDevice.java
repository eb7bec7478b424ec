package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A block device that is a file with a file system in it; the whole machine sees the device, but not its mounts. */
final class LoopDevice implements AutoCloseable {
    private static final Map<String, String> PATH = Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
    /** Nothing is written of what is not used. */
    private static final Map<String, String> SIZES = Map.of("ext4", "4M", "xfs", "320M");
    /** Offsets and bytes, as printf(1) takes them. They are the fields that blkid and clusterfs read. */
    private static final Map<String, String> SUPERBLOCKS = Map.of(
            "gfs2", "put 65536 '\\1\\26\\31\\160'; put 65560 '\\0\\0\\7\\12\\0\\0\\7\\154'; put 65632 lock_dlm",
            "gfs", "put 65536 '\\1\\26\\31\\160'; put 65560 '\\0\\0\\5\\35\\0\\0\\5\\171'; put 65632 lock_dlm",
            "ocfs2", "put 8192 OCFSV2; put 8416 '\\120\\267'");

    private final Namespace node;
    private final String name;

    private LoopDevice(Namespace node, String name) {
        this.node = node;
        this.name = name;
    }

    /** Makes and attaches one; the test is skipped where that cannot be done. */
    static LoopDevice make(Namespace node, Path folder, String type) {
        assumeTrue(Namespace.isRoot(), "only root may attach a loop device");
        var made = node.run(PATH, List.of("sh", "-ec", "truncate -s " + SIZES.get(type) + " " + folder
                + "/image; mkfs." + type + " -q " + folder + "/image; losetup --find --show " + folder + "/image"));
        assumeTrue(made.status() == 0, "needs loop devices and mkfs." + type + ": " + made.output());
        return new LoopDevice(node, made.output().strip());
    }

    /** Empties the device, and runs commands on it: {@code put OFFSET BYTES}, a type above, {@code mkfs $device}. */
    void rewrite(String commands) {
        var script = new StringBuilder("device=" + name + "; wipefs -qa $device\n"
                // blkid looks for GFS2 only on devices of this size.
                + "truncate -s 32M $(losetup -nO BACK-FILE $device); losetup -c $device\n"
                + "put() { printf \"$2\" | dd of=$device bs=1 seek=$1 conv=notrunc,fsync status=none; }\n");
        SUPERBLOCKS.forEach((type, puts) -> script.append(type).append("() { ").append(puts).append("; }\n"));
        var written = node.run(PATH, List.of("sh", "-ec", script + commands));
        assertThat(written.status()).as(written.output()).isZero();
    }

    String name() {
        return name;
    }

    @Override
    public void close() {
        node.sh("while umount " + name + " 2> /dev/null; do :; done; losetup --detach " + name);
    }
}
