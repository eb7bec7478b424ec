package org.quorate.cman.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.system.Paths;

class CounterFileTest {
    @TempDir
    Path root;

    @Test
    void aLaterStartIsGreaterEvenWhenTheClockWasSetBack() throws Exception {
        assertThat(begin(5000).incarnation()).isEqualTo(5000);
        assertThat(begin(4000).incarnation()).isEqualTo(5001);
        assertThat(begin(9000).incarnation()).isEqualTo(9000);
    }

    @Test
    void remembersTheHighestEpoch() throws Exception {
        var memory = begin(1);
        assertThat(memory.remembered()).isZero();
        remember(memory, 7);
        remember(memory, 6);
        assertThat(begin(2).remembered()).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"7 5 100", "7 5 100 2 12 4 1 5 3 1"})
    void readsBothFormatsAndWritesTheFirst(String line) throws Exception {
        var file = Files.createDirectories(new Paths(root).stateFolder()).resolve("cmand.memory");
        Files.writeString(file, line + "\n");

        assertThat(begin(1).remembered()).isEqualTo(7);
        assertThat(file).hasContent("7 0 101");
    }

    @Test
    void prefersNoCountersToStaleOnes() throws Exception {
        var paths = new Paths(root);
        var memory = begin(1);
        remember(memory, 7);
        putFolderInPlaceOf(paths.stateFolder().resolve("cmand.memory"));
        remember(memory, 9);
        assertThat(begin(2).remembered()).isZero();
    }

    @Test
    void reportsAFailureToWriteTheMark() throws Exception {
        var paths = new Paths(root);
        var mark = new StateMark(paths);
        mark.set(true);
        putFolderInPlaceOf(paths.runFolder().resolve("cmand.state"));
        assertThatThrownBy(() -> mark.set(true)).isInstanceOf(IOException.class);
    }

    /** As on a full disk: it can be removed, but no file can take its place. */
    private static void putFolderInPlaceOf(Path file) throws IOException {
        Files.delete(file);
        Files.createDirectory(file);
    }

    @Test
    void aFileThatIsNoneOfOursStopsNobody() throws Exception {
        var paths = new Paths(root);
        Files.createDirectories(paths.stateFolder());
        for (byte[] damaged : List.of("what?".getBytes(StandardCharsets.US_ASCII), new byte[0], new byte[] {0, -1})) {
            Files.write(paths.stateFolder().resolve("cmand.memory"), damaged);
            assertThat(begin(3).remembered()).isZero();
        }
    }

    @Test
    void aNodeThatEndedWithStateMustNotJoinInTheSameBoot() throws Exception {
        var mark = new StateMark(new Paths(root));
        assertThat(mark.whyNot()).isEmpty();
        mark.set(true);
        assertThat(mark.whyNot()).hasValueSatisfying(why ->
                assertThat(why).contains("reboot the node").contains("cmand.state"));
        Files.writeString(new Paths(root).runFolder().resolve("cmand.state"), "another boot\n");
        assertThat(mark.whyNot()).isEmpty();
        mark.set(false);
        assertThat(new Paths(root).runFolder().resolve("cmand.state")).doesNotExist();
    }

    private CounterFile begin(long wallMillis) throws IOException {
        return CounterFile.begin(new Paths(root), wallMillis, why -> { });
    }

    private static void remember(CounterFile memory, long epoch) throws InterruptedException {
        var ended = new CountDownLatch(1);
        memory.remember(epoch, ended::countDown);
        assertThat(ended.await(60, TimeUnit.SECONDS)).isTrue();
    }
}
