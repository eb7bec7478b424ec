package org.quorate.qdisk.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.qdisk.core.DiskState;
import org.quorate.qdisk.core.NetworkView;
import org.quorate.qdisk.core.NodeSet;
import org.quorate.qdisk.core.RecordArea;
import org.quorate.qdisk.core.StatusBlock;
import org.quorate.system.Paths;
import org.quorate.time.Moment;

/** Files stand in for devices. An emptied one has failed, and hard links are paths to one disk. */
class DiskReopeningTest {
    @TempDir
    private Path root;
    private Path first;
    private SharedDisk disk;
    private DiskReopening reopening;
    private int counter;

    @BeforeEach
    void format() throws IOException {
        first = Files.write(device("sdb"), new byte[DiskLayout.MIN_BYTES]);
        try (var device = BlockDevice.open(first, true)) {
            device.format(new DiskHeader(DiskHeader.VERSION, 1, Instant.EPOCH, 512, "q", "host", ""), _ -> { });
        }
    }

    @AfterEach
    void close() throws IOException {
        disk.close();
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        # returns as | is used | because
          sdc        | true    | the disk is back under another name
          sdb        | true    | a new device has the old name
          sdc sdd    | false   | two devices could be copies
        """)
    void followsADiskThatReturns(String names, boolean used, String because) throws IOException {
        open(first, Optional.empty());
        var contents = fail();
        assertThat(worksAfter(3)).isFalse();
        for (var name : names.split(" ")) {
            Files.write(device(name), contents);
        }
        assertThat(worksAfter(3)).as(because).isEqualTo(used);
    }

    @Test
    void neverTakesAnOlderCopyForTheDisk() throws IOException {
        open(first, Optional.empty());
        var snapshot = Files.copy(first, device("sdc"));
        var before = Files.readAllBytes(snapshot);
        worksAfter(1);
        fail();
        assertThat(worksAfter(5)).isFalse();
        assertThat(snapshot).hasBinaryContent(before);
    }

    @Test
    void triesOnlyTheConfiguredPath() throws IOException {
        var link = Files.createSymbolicLink(root.resolve("by-id"), first);
        open(link, Optional.of(link));
        var second = Files.write(device("sdc"), fail());
        assertThat(worksAfter(5)).isFalse();
        Files.delete(link);
        Files.createSymbolicLink(link, second);
        assertThat(worksAfter(3)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void movesToTheMultipathDeviceWithoutAFailedCycle(boolean partition) throws IOException {
        var held = root.resolve("sys/class/block/sdb");
        if (partition) {
            var entry = Files.createDirectories(root.resolve("sys/devices/whole/sdb"));
            Files.createFile(entry.resolve("partition"));
            Files.delete(held);
            Files.createSymbolicLink(held, entry);
            held = entry.getParent();
        }
        open(first, Optional.empty());
        var multipath = Files.createLink(device("dm-0"), first);
        Files.createDirectories(held.resolve("holders/dm-0"));
        assertThat(worksAfter(1) && worksAfter(1)).isTrue();
        assertThat(disk.path()).isEqualTo(multipath);
    }

    private Path device(String name) throws IOException {
        Files.createDirectories(root.resolve("sys/class/block").resolve(name));
        return Files.createDirectories(root.resolve("dev")).resolve(name);
    }

    private void open(Path path, Optional<Path> configured) throws IOException {
        disk = SharedDisk.open(path, "c");
        reopening = new DiskReopening(new Paths(root), disk, configured, Runnable::run);
        assertThat(worksAfter(1)).isTrue();
    }

    /** Removes the first device, and returns what the disk holds. */
    private byte[] fail() throws IOException {
        var contents = Files.readAllBytes(first);
        Files.write(first, new byte[0]);
        Files.delete(first);
        return contents;
    }

    /** Runs one cycle a second, and returns whether the last one succeeded. */
    private boolean worksAfter(int cycles) {
        boolean works = false;
        for (int cycle = 0; cycle < cycles; cycle++) {
            var block = new StatusBlock(new NodeId(1), 7, ++counter, Duration.ofSeconds(4), DiskState.RUNNING, false, 1,
                    1, NetworkView.NONE, NodeSet.EMPTY, new TreeMap<>());
            try {
                works = reopening.cycle(Optional.of(block), RecordArea.EMPTY,
                        Moment.START.plus(Duration.ofSeconds(counter))).blocks().containsValue(block);
            } catch (IOException failed) {
                works = false;
            }
        }
        return works;
    }
}
