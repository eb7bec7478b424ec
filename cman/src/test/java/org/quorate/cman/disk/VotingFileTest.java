package org.quorate.cman.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cman.core.voting.RecordNotes;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingText;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.cman.NodeName;
import org.quorate.system.Paths;

class VotingFileTest {
    private static final VotingHistory HISTORY =
            VotingText.parse("formed 7 0 0 1\nvotes 1 节点\nmember 1 5 节点\n").orElseThrow();

    @TempDir
    private Path root;
    private Path file;
    /** "stored", or why the node has to stop. */
    private final BlockingQueue<String> results = new LinkedBlockingQueue<>();

    @BeforeEach
    void aStoredRecord() throws Exception {
        file = Files.createDirectories(new Paths(root).stateFolder()).resolve("cmand.votes");
        assertThat(store(HISTORY)).isEqualTo("stored");
    }

    private VotingFile open(String cluster, String node) {
        return new VotingFile(new Paths(root), cluster, new NodeName(node), results::add);
    }

    private String store(VotingHistory history) throws InterruptedException {
        try (var votes = open("shop", "节点")) {
            votes.store(history, () -> results.add("stored"));
            return results.poll(30, TimeUnit.SECONDS);
        }
    }

    private VotingHistory read(String cluster, String node) {
        try (var votes = open(cluster, node)) {
            return votes.read();
        }
    }

    @Test
    void laterStartReadsWhatWasStored() {
        assertThat(read("shop", "节点")).isEqualTo(HISTORY);
        assertThat(file).content(StandardCharsets.UTF_8).startsWith("format 2\ncluster shop\nnode 节点\ninode ");
    }

    @Test
    void readsFormatOne() throws IOException {
        var body = "format 1\ncluster shop\nnode 节点\n" + VotingText.write(HISTORY);
        var crc = new CRC32C();
        crc.update(body.getBytes(StandardCharsets.UTF_8));
        Files.writeString(file, body + "crc32c " + Long.toHexString(crc.getValue()) + "\n");
        assertThat(read("shop", "节点")).isEqualTo(HISTORY);
    }

    /** After two more writes, most file systems have given the file its old inode number again. */
    @ParameterizedTest(name = "after {0} writes, in place: {1}")
    @CsvSource({"1, true", "2, true", "3, true", "1, false", "2, false"})
    void aRestoredCopyGivesNoVote(int writes, boolean inPlace) throws Exception {
        var backup = Files.readAllBytes(file);
        var made = Files.getLastModifiedTime(file);
        // File times advance in ticks of some milliseconds.
        while (Files.getLastModifiedTime(Files.writeString(root.resolve("clock"), "tick")).compareTo(made) <= 0) {
            Thread.onSpinWait();
        }
        for (int write = 0; write < writes; write++) {
            assertThat(store(HISTORY)).isEqualTo("stored");
        }
        if (!inPlace) {
            Files.delete(file);
        }
        Files.write(file, backup);
        assertThat(read("shop", "节点")).isEqualTo(VotingHistory.BLANK);
    }

    @Test
    void keepsTheNotes() throws InterruptedException {
        var notes = new RecordNotes(new Keepers(3, List.of(1, 2), 1), List.of(new NodeName("third")));
        var noted = VotingHistory.of(read("shop", "节点").last().orElseThrow().with(notes));

        assertThat(store(noted)).isEqualTo("stored");

        assertThat(read("shop", "节点")).isEqualTo(noted);
        assertThat(file).content(StandardCharsets.UTF_8).startsWith("format 2\n")
                .contains("\nkeepers 3 1\nkeeper 1\nkeeper 2\nexcluded third\n");
    }

    @Test
    void copyFromAnotherNodeOrClusterGivesNoVote() {
        assertThat(read("shop", "other")).isEqualTo(VotingHistory.BLANK);
        assertThat(read("other", "节点")).isEqualTo(VotingHistory.BLANK);
    }

    @Test
    void anyDamageGivesNoVote() throws IOException {
        var whole = Files.readAllBytes(file);
        for (int at = 0; at < whole.length; at++) {
            var flipped = whole.clone();
            flipped[at] ^= 1;
            for (var damaged : List.of(flipped, Arrays.copyOf(whole, at))) {
                Files.write(file, damaged);
                assertThat(read("shop", "节点")).as("byte %d", at).isEqualTo(VotingHistory.BLANK);
            }
        }
    }

    @Test
    void blankHistoryRemovesTheFile() throws InterruptedException {
        assertThat(store(VotingHistory.BLANK)).isEqualTo("stored");
        assertThat(file).doesNotExist();
    }

    @Test
    void nodeStopsIfOldRecordsCanNeitherBeReplacedNorRemoved() throws Exception {
        Files.delete(file);
        Files.createDirectories(file.resolve("occupied"));
        assertThat(store(HISTORY)).contains("cmand.votes: cannot be written or removed");
    }

    @Test
    void failedWriteLeavesNoOlderRecords() throws Exception {
        Files.delete(file);
        // A file cannot be renamed onto a directory, but the directory can be removed.
        Files.createDirectory(file);
        assertThat(store(HISTORY)).isEqualTo("stored");
        assertThat(file).doesNotExist();
    }
}
