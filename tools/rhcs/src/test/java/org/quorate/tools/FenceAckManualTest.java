package org.quorate.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.fence.FenceRequest;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.protocol.kernel.KernelStatusFile;
import org.quorate.system.Paths;
import org.quorate.testing.PrintedText;
import org.quorate.wire.Refused;

/** The dialogue and exit codes of fence_ack_manual. */
class FenceAckManualTest {
    private static final String QUESTION = """
            About to override fencing for node2.
            Improper use of this command can cause severe file system damage.

            """;

    @TempDir
    private Path root;
    private Paths paths;
    private final PrintedText out = new PrintedText();
    private final PrintedText err = new PrintedText();

    @BeforeEach
    void prepare() {
        paths = new Paths(root);
    }

    private int run(String input, String... arguments) {
        out.clear();
        err.clear();
        return new FenceAckManual(paths, new BufferedReader(new StringReader(input)), out, err).run(List.of(arguments));
    }

    @Test
    void requiresTheExactConfirmation() throws IOException {
        try (var fenced = new FakeFenced(paths, new FenceReply.Done())) {
            for (var answer : List.of("yes\n", "ABSOLUTELY\n", "absolutely \n", "\n", "")) {
                assertThat(run(answer, "node2")).isEqualTo(1);
                assertThat(err.text()).isEqualTo("Continue [NO/absolutely]? Aborted.\n");
            }
            assertThat(fenced.asked()).isEmpty();
            assertThat(run("absolutely\n", "-n", "node2")).isZero();
            assertThat(out.text()).isEqualTo(QUESTION + "Done\n");
            assertThat(fenced.asked()).hasSize(1).first().isInstanceOf(FenceRequest.Acknowledge.class)
                    .hasFieldOrPropertyWithValue("node", "node2");
        }
    }

    @Test
    void namesTheDangerToSharedFileSystems() throws IOException {
        Files.createDirectories(paths.configFolder());
        Files.writeString(paths.clusterConf(), "<cluster name='c' config_version='1'/>");
        run("", "node2");
        assertThat(out.text()).isEqualTo(QUESTION);

        Files.writeString(paths.clusterConf(), "<cluster name='c' config_version='1'><dlm kernel='1'/></cluster>");
        run("", "node2");
        assertThat(out.text()).contains("damage.\nIn this cluster, a false confirmation destroys the file systems");
    }

    @Test
    void namesThatDangerForAMountThatHasLeftTheConfiguration() throws IOException {
        Files.createDirectories(paths.runFolder());
        KernelStatusFile.write(paths, new KernelStatus("", List.of()));
        run("", "node2");
        assertThat(out.text()).contains("a false confirmation destroys");
    }

    @Test
    void waitsUntilTheNodeIsAVictim() throws IOException {
        var notYet = new Refused("not-victim", "node2 does not have to be fenced", "");
        try (var fenced = new FakeFenced(paths, notYet, notYet, new FenceReply.Done())) {
            assertThat(run("", "-O", "node2")).isZero();
            assertThat(out.text()).isEqualTo("Done\n");
            assertThat(err.text()).isEqualTo("fence_ack_manual: waiting: node2 does not have to be fenced\n");
            assertThat(fenced.asked()).hasSize(3);
        }
    }

    @Test
    void reportsInvalidRequests() throws IOException {
        assertThat(run("", "-O", "node2")).isEqualTo(1);
        assertThat(err.text()).isEqualTo("fence_ack_manual: can't communicate with fenced\n");
        try (var fenced = new FakeFenced(paths, new Refused("unknown-node", "cluster.conf has no node node9", ""))) {
            assertThat(run("", "-O", "node9")).isEqualTo(1);
            assertThat(err.text()).isEqualTo("fence_ack_manual: cluster.conf has no node node9\n");
            assertThat(fenced.asked()).hasSize(1);
        }
    }

    @Test
    void overrideOfAnEarlierFailureExpires() throws IOException {
        var later = new Refused("later-failure", "node 3 failed after this command was started", "say it again");
        var notYet = new Refused("not-tried", "no agent has failed to fence node 3 yet", "");
        try (var fenced = new FakeFenced(paths, notYet, later)) {
            assertThat(run("", "-O", "node", "3")).isEqualTo(1);
            assertThat(err.text()).isEqualTo("fence_ack_manual: waiting: no agent has failed to fence node 3"
                    + " yet\nfence_ack_manual: node 3 failed after this command was started; say it again\n");
            assertThat(fenced.asked()).hasSize(2).first().hasFieldOrPropertyWithValue("node", "node 3");
        }
    }

    @Test
    void withoutANodeItShowsItsUsage() {
        assertThat(run("")).isEqualTo(1);
        assertThat(out.text()).startsWith("Usage: fence_ack_manual");
        assertThat(run("", "-h")).isEqualTo(1);
        assertThat(run("", "-z")).isEqualTo(1);
        assertThat(run("", "-V")).isZero();
        assertThat(run("", "--help")).isZero();
    }
}
