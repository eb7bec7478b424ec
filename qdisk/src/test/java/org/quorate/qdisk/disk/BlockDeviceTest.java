package org.quorate.qdisk.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.system.DirectFile;

@Timeout(60)
class BlockDeviceTest {
    private static final DiskHeader HEADER = new DiskHeader(DiskHeader.VERSION, 1, Instant.EPOCH, 512, "q", "host", "");
    /**
     * Makes a device node on a file system whose block size stands in for the page size of /dev. Kernels before 6.12
     * cannot mount such an XFS. All of it lasts until the input closes.
     */
    private static final String NODE_ON_LARGE_BLOCKS = """
            truncate -s 320M xfs; truncate -s 1M disk; mkdir dev
            mkfs.xfs -q -b size=$0 xfs
            mount -o loop xfs dev || { echo unsupported; exit; }
            loop=$(losetup --find --show disk)
            trap 'losetup -d $loop' EXIT
            cp -a $loop dev/disk
            echo ready; cat
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {16 << 10, 64 << 10})
    void writesSingleBlocksWhateverThePageSize(int pageBytes) throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")) && Files.exists(Path.of("/dev/loop-control"))
                && Files.isExecutable(Path.of("/sbin/mkfs.xfs")), "needs root, loop devices and xfsprogs");
        var holder = new ProcessBuilder("unshare", "--mount", "sh", "-ec", NODE_ON_LARGE_BLOCKS, "" + pageBytes)
                .directory(folder.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (var _ = holder.getOutputStream()) {
            String state = holder.inputReader().readLine();
            assumeTrue(!"unsupported".equals(state), "needs XFS with blocks larger than a page");
            assertThat(state).isEqualTo("ready");
            var node = Path.of("/proc/" + holder.pid() + "/root" + folder.toRealPath() + "/dev/disk");
            try (var device = BlockDevice.open(node, true)) {
                device.format(HEADER, _ -> { });
            }
            assertThat(DeviceScan.of(node).disks()).singleElement().satisfies(disk -> {
                assertThat(disk.header()).isEqualTo(HEADER);
                assertThat(disk.blocks()).hasSize(16);
            });
        } finally {
            holder.waitFor();
        }
    }

    @Test
    void opensForDirectSynchronousIo() throws IOException {
        var path = Files.write(folder.resolve("disk"), new byte[DiskLayout.MIN_BYTES]);
        try (var file = DirectFile.open(path, true); var descriptors = Files.list(Path.of("/proc/self/fd"))) {
            var number = descriptors.filter(link -> DeviceScan.isSameDevice(link, path)).findFirst().orElseThrow()
                    .getFileName();
            var flags = Files.readAllLines(Path.of("/proc/self/fdinfo").resolve(number)).get(1).split("\\s+", -1)[1];
            int wanted = DirectFile.directFlag(System.getProperty("os.arch")) | 010000;
            assertThat(Integer.parseInt(flags, 8) & wanted).isEqualTo(wanted);
            assertThat(file.size()).isEqualTo(DiskLayout.MIN_BYTES);
        }
    }
}
