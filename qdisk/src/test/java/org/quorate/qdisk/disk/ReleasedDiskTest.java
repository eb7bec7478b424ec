package org.quorate.qdisk.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.TreeMap;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.qdisk.core.StatusBlock;
import org.quorate.testing.StoredFiles;

/** The quorum disk as each release has left it after a stop of both nodes. */
class ReleasedDiskTest {
    @TempDir
    private Path root;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | created    | incarnation          | counter
        0.2.0     | 1799486305 | -3505911781811829545 | 53
        0.3.0     | 1799486120 | 6592748229135443045  | 124
        0.4.0     | 1799486374 | -220072756253269183  | 98
        0.5.0     | 1799486581 | 913657837816176853   | 119
        0.6.0     | 1799485810 | 289843701926765527   | 271
        """)
    void readsTheHeaderAndTheBlocks(String release, long createdSeconds, long incarnation, long counter)
            throws IOException {
        var disk = read(release);

        assertThat(disk.header().orElseThrow()).returns("pair", DiskHeader::label).returns("disk", DiskHeader::cluster)
                .returns("node", DiskHeader::host).returns(Instant.ofEpochSecond(createdSeconds), DiskHeader::created);
        assertThat(disk.staleHeaders()).isEmpty();
        assertThat(disk.blocks()).hasSize(16);
        assertThat(disk.blocks().get(new NodeId(1)).status()).returns(incarnation, StatusBlock::incarnation)
                .returns(counter, StatusBlock::counter);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | sequence | first line                           | last line
        0.3.0     | 1        | formed 1799486130188 1 0 -1665400499 | member 2 1799486128559 10.77.0.2
        0.4.0     | 1        | formed 1799486381701 1 0 -1665400499 | member 2 1799486379999 10.77.0.2
        0.5.0     | 1        | formed 1799486589280 1 0 -1665400499 | member 2 1799486588061 10.77.0.2
        0.6.0     | 4        | formed 1799485820868 1 0 -703786482  | member 1 1799485818740 10.77.0.1
        """)
    void readsTheVotingRecord(String release, long sequence, String first, String last) throws IOException {
        assertThat(read(release).areas().get(new NodeId(1))).hasSize(2).allSatisfy(area -> {
            var deflated = new byte[area.text().bytes().remaining()];
            area.text().bytes().get(deflated);
            assertThat(new InflaterInputStream(new ByteArrayInputStream(deflated))).asString(UTF_8)
                    .startsWith(first + "\n").endsWith(last + "\n");
            assertThat(area.sequence()).isEqualTo(sequence);
        });
    }

    private DiskContents read(String release) throws IOException {
        var bytes = ByteBuffer.wrap(Files.readAllBytes(StoredFiles.copy(release, "quorum", root).resolve("disk")));
        var copies = new TreeMap<Integer, ByteBuffer>();
        for (int copy = 0; copy < DiskLayout.COPIES; copy++) {
            copies.put(copy, bytes.slice((int) DiskLayout.offset(copy, 0), DiskLayout.COPY_BYTES));
        }
        return DiskContents.decode(copies);
    }
}
