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
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32C;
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
import org.quorate.qdisk.core.PackedText;
import org.quorate.qdisk.core.Precedence;
import org.quorate.qdisk.core.RecordArea;
import org.quorate.qdisk.core.StatusBlock;

class SharedDiskTest {
    private static final NodeId NODE = new NodeId(16);
    private static final StatusBlock BLOCK = new StatusBlock(NODE, -7, 9, Duration.ofSeconds(4), DiskState.MASTER, true,
            2, 3, new NetworkView(11, new NodeSet(5), new NodeSet(7), 6), new NodeSet(13),
            new TreeMap<>(Map.of(new NodeId(2), 21L)));
    private static final RecordArea AREA = new RecordArea(-3, 5, List.of(8L, -9L), PackedText.of("a").orElseThrow());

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
            disk.cycle(Optional.of(BLOCK), AREA);
            overwrite(DiskLayout.offset(copy, block), new byte[DiskLayout.BLOCK_BYTES]);
            var read = disk.cycle(Optional.empty(), RecordArea.EMPTY);
            assertThat(read.blocks()).hasSize(16).containsEntry(NODE, BLOCK);
            assertThat(read.areas().get(NODE)).containsOnly(AREA).hasSize(block == 0 ? 2 : 1);

            disk.cycle(Optional.of(BLOCK), AREA);
            var bytes = ByteBuffer.wrap(Files.readAllBytes(file));
            assertThat(bytes.slice(0, DiskLayout.COPY_BYTES))
                    .isEqualTo(bytes.slice(DiskLayout.COPY_DISTANCE, DiskLayout.COPY_BYTES));
        }
    }

    @Test
    void aBlockIsInvalidWithAnyByteChangedOrInAnotherPlace() {
        var bytes = StoredBlock.of(BLOCK).encode(1, AREA);
        for (int at = 0; at < DiskLayout.BLOCK_BYTES; at++) {
            bytes.array()[at]++;
            assertThat(StoredBlock.decode(bytes, 1, NODE)).isEmpty();
            bytes.array()[at]--;
        }
        assertThat(StoredBlock.decode(bytes, 1, NODE)).contains(StoredBlock.of(BLOCK));
        assertThat(StoredBlock.decode(bytes, 2, NODE)).isEmpty();
        assertThat(StoredBlock.decode(bytes, 1, new NodeId(1))).isEmpty();
    }

    @Test
    void aRecordAreaHasAChecksumOfItsOwnAndRoomForTheLongestText() {
        var full = new RecordArea(1, 2, Collections.nCopies(16, 3L),
                PackedText.read(ByteBuffer.allocate(PackedText.MAX_BYTES), PackedText.MAX_BYTES));
        var bytes = StoredBlock.of(BLOCK).encode(1, full);
        for (int at = 0; at < DiskLayout.BLOCK_BYTES; at++) {
            bytes.array()[at]--;
            assertThat(StoredArea.decode(bytes, 1, NODE)).isEqualTo(at < 512 ? Optional.of(full) : Optional.empty());
            bytes.array()[at]++;
        }
        assertThat(StoredArea.decode(bytes, 2, NODE)).isEmpty();
        assertThat(StoredArea.decode(bytes, 1, new NodeId(1))).isEmpty();
        assertThat(StoredArea.decode(ByteBuffer.allocate(DiskLayout.BLOCK_BYTES), 1, NODE)).isEmpty();
    }

    @Test
    void storesThePrecedence() {
        var block = new StatusBlock(NODE, 1, 1, Duration.ofSeconds(4), DiskState.RUNNING, false, 1, 1, NetworkView.NONE,
                NodeSet.EMPTY, new TreeMap<>(), Optional.of(new Precedence(4, 8, true)));
        var bytes = StoredBlock.of(block).encode(7, AREA);
        assertThat(StoredBlock.decode(bytes, 7, NODE)).contains(StoredBlock.of(block));
        assertThat(List.of(232, 236, 240, 244)).map(bytes::getInt).containsExactly(1, 4, 8, 1);
    }

    @Test
    void opensADiskOfRelease020AndWritesBlocksThatItCanRead() throws IOException {
        var header = ByteBuffer.allocate(4096).put("QUORATEH".getBytes(UTF_8)).putInt(0xEB7A62C2).putInt(1).putLong(1)
                .putLong(0).putInt(512).put(36, (byte) 'q').put(292, (byte) 'c');
        for (int copy : List.of(0, 512 * 1024)) {
            overwrite(copy, sealedBy020(header));
            for (int node = 1; node <= 16; node++) {
                overwrite(copy + node * 4096L, sealedBy020(node == 16 ? blockOf020() : unusedBlockOf020(node)));
            }
        }
        try (var disk = SharedDisk.open(file, "c")) {
            var read = disk.cycle(Optional.empty(), RecordArea.EMPTY);
            assertThat(read.blocks()).hasSize(16).containsEntry(NODE, BLOCK);
            assertThat(read.areas().remove(NODE)).containsExactly(RecordArea.lost(-7), RecordArea.lost(-7));
            assertThat(read.areas().values()).hasSize(15).containsOnly(List.of(RecordArea.EMPTY, RecordArea.EMPTY));
            disk.cycle(Optional.of(BLOCK), AREA);
        }
        var image = Files.readAllBytes(file);
        var written = Arrays.copyOfRange(image, 16 * 4096, 17 * 4096);
        assertThat(image).startsWith(header.array());
        assertThat(written).startsWith(Arrays.copyOf(blockOf020().array(), 208))
                .isEqualTo(sealedBy020(ByteBuffer.wrap(written.clone())));
    }

    private static ByteBuffer unusedBlockOf020(int node) {
        return ByteBuffer.allocate(4096).put("QUORATES".getBytes(UTF_8)).putLong(1).putInt(node);
    }

    private static ByteBuffer blockOf020() {
        return unusedBlockOf020(16).putInt(4).putLong(-7).putLong(9).putInt(4).putInt(1).putInt(2).putInt(3).putLong(11)
                .putInt(5).putInt(7).putInt(6).putInt(13).putLong(0).putLong(21);
    }

    private static byte[] sealedBy020(ByteBuffer block) {
        var crc = new CRC32C();
        crc.update(block.array(), 0, 508);
        crc.update(block.array(), 512, 4096 - 512);
        return block.putInt(508, (int) crc.getValue()).array();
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
            assertThatThrownBy(() -> disk.cycle(Optional.of(BLOCK), AREA)).hasMessageContaining("has been overwritten");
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
