package org.quorate.qdisk.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.api.cman.NodeId;
import org.quorate.qdisk.core.DiskState;
import org.quorate.qdisk.core.NetworkView;
import org.quorate.qdisk.core.NodeSet;
import org.quorate.qdisk.core.StatusBlock;

class SharedDiskTest {
    private static final NodeId NODE = new NodeId(16);
    private static final StatusBlock BLOCK = new StatusBlock(NODE, -7, 9, Duration.ofSeconds(4), DiskState.MASTER, true,
            2, 3, new NetworkView(11, new NodeSet(5), new NodeSet(7), 6), new NodeSet(13),
            new TreeMap<>(Map.of(new NodeId(2), 21L)));

    private Path file;

    @BeforeEach
    void create(@TempDir Path folder) throws IOException {
        file = Files.write(folder.resolve("disk"), new byte[DiskLayout.MIN_BYTES]);
        format(DiskHeader.VERSION, 1);
    }

    @ParameterizedTest(name = "copy {0}, block {1}")
    @CsvSource({"0, 0", "1, 0", "0, 16", "1, 16"})
    void eachCopyStandsInForTheOtherAndIsRepaired(int copy, int block) throws IOException {
        try (var disk = SharedDisk.open(file, "c")) {
            disk.cycle(Optional.of(BLOCK));
            overwrite(DiskLayout.offset(copy, block), new byte[DiskLayout.BLOCK_BYTES]);
            assertThat(disk.cycle(Optional.empty())).hasSize(16).containsEntry(NODE, BLOCK);

            disk.cycle(Optional.of(BLOCK));
            var bytes = ByteBuffer.wrap(Files.readAllBytes(file));
            assertThat(bytes.slice(0, DiskLayout.COPY_BYTES))
                    .isEqualTo(bytes.slice(DiskLayout.COPY_DISTANCE, DiskLayout.COPY_BYTES));
        }
    }

    @Test
    void aBlockIsInvalidWithAnyByteChangedOrInAnotherPlace() {
        var bytes = StoredBlock.of(BLOCK).encode(1);
        for (int at = 0; at < DiskLayout.BLOCK_BYTES; at++) {
            bytes.array()[at]++;
            assertThat(StoredBlock.decode(bytes, 1, NODE)).isEmpty();
            bytes.array()[at]--;
        }
        assertThat(StoredBlock.decode(bytes, 1, NODE)).contains(StoredBlock.of(BLOCK));
        assertThat(StoredBlock.decode(bytes, 2, NODE)).isEmpty();
        assertThat(StoredBlock.decode(bytes, 1, new NodeId(1))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"mkqdisk", "mkswap", "wipe"})
    void writesNothingToADeviceThatWasPutToAnotherUse(String how) throws IOException {
        try (var disk = SharedDisk.open(file, "c")) {
            switch (how) {
                case "mkqdisk" -> format(DiskHeader.VERSION, 2);
                case "mkswap" -> overwrite(4086, "SWAPSPACE2".getBytes(UTF_8));
                default -> overwrite(0, new byte[DiskLayout.COPY_BYTES]);
            }
            var before = Files.readAllBytes(file);
            assertThatThrownBy(() -> disk.cycle(Optional.of(BLOCK))).hasMessageContaining("has been overwritten");
            assertThat(file).hasBinaryContent(before);
        }
    }

    @Test
    void belongsToTheFirstClusterThatUsesIt() throws IOException {
        SharedDisk.open(file, "first").close();
        var before = Files.readAllBytes(file);
        assertThatThrownBy(() -> SharedDisk.open(file, "second")).hasMessageContaining("belongs to cluster first");
        assertThat(file).hasBinaryContent(before);
    }

    @Test
    void refusesANewerFormat() throws IOException {
        format(DiskHeader.VERSION + 1, 1);
        assertThatThrownBy(() -> SharedDisk.open(file, "c")).hasMessageContaining("upgrade this node");
    }

    private void format(int version, long id) throws IOException {
        try (var device = BlockDevice.open(file, true)) {
            device.format(new DiskHeader(version, id, Instant.EPOCH, 512, "q", "host", ""), _ -> { });
        }
    }

    private void overwrite(long offset, byte[] bytes) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(bytes), offset);
        }
    }
}
