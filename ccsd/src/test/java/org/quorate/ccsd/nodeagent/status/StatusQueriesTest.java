package org.quorate.ccsd.nodeagent.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ccsd.file.Document;
import org.quorate.ccsd.nodeagent.Peers;
import org.quorate.protocol.ccs.CcsPeerReply;
import org.quorate.protocol.ccs.MemberProbes;
import org.quorate.protocol.ccs.MemberReply;
import org.quorate.protocol.ccs.MemberRequest;
import org.quorate.protocol.ccs.NodeReadiness;
import org.quorate.protocol.ccs.NodeState;
import org.quorate.protocol.ccs.Obstacle;
import org.quorate.protocol.kernel.KernelReport;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.protocol.kernel.KernelStatusFile;
import org.quorate.redaction.Withheld;
import org.quorate.system.Paths;
import org.quorate.wire.Asks;

class StatusQueriesTest implements Peers {
    private final AtomicInteger calls = new AtomicInteger();
    private Paths paths;
    private Document active;
    private StatusQueries queries;

    @BeforeEach
    void start(@TempDir Path root) throws Exception {
        active = Document.of(("<cluster name='c' config_version='1'><clusternodes><clusternode name='a' nodeid='1'/>"
                + "</clusternodes></cluster>").getBytes(UTF_8), "cluster.conf");
        paths = new Paths(root);
        queries = new StatusQueries(paths, "a", () -> active, () -> state("a"), this, Optional::empty);
    }

    private NodeState state(String node) {
        var same = new NodeState.Copy(1, active.candidate().digest());
        var inUse = Map.of("forked", new NodeState.Copy(1, "x"), "behind", new NodeState.Copy(0, "x"));
        return new NodeState(node, "", true, node.equals("edited") ? new NodeState.Copy(2, "x") : same,
                node.equals("broken") ? "passwd=4711" : "", inUse.getOrDefault(node, same), null, null, "", null, null);
    }

    @Override
    public <A extends CcsPeerReply> A ask(String node, Asks<A> request, Duration limit) throws IOException {
        calls.incrementAndGet();
        if (node.equals("ended")) {
            throw new IOException("the connection has ended");
        }
        while (node.equals("hung") && !Thread.currentThread().isInterrupted()) {
            LockSupport.park();
        }
        return request.replyType().cast(request instanceof MemberRequest.TestFencing
                ? new MemberReply.Untested(Map.of())
                : new CcsPeerReply.OwnProbes(state(node), MemberProbes.only(NodeReadiness.unknown(node, ""))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a      | 30000 | ''
            hung   | -1    | its ccsd does not answer
            edited | 30000 | the file differs from the active version 1
            behind | 30000 | ''
            broken | 30000 | the file is missing or has errors
            forked | 30000 | its version 1 has other contents than that of a
            """)
    void saysWhatIsOddAboutAMember(String node, long limitMillis, String remark) {
        assertThat(queries.probes(List.of(node), limitMillis)).map(MemberProbes::readiness)
                .map(one -> one.unchecked() + one.file())
                .containsExactly(remark);
    }

    @Test
    void tellsOtherMembersAndAllUsersOfFrozenFiles() throws IOException {
        assertThat(queries.ownProbes(30_000).probes().kernel()).isEqualTo(KernelReport.NONE);
        Files.createDirectories(paths.runFolder());
        KernelStatusFile.write(paths, new KernelStatus("", List.of(new KernelStatus.Lockspace("files",
                KernelStatus.Role.MEMBER, List.of("a", "b"), KernelStatus.Wait.FENCING, List.of("b"), 0))));
        assertThat(Withheld.from(queries.probes(List.of("a"), 30_000).getFirst()).kernel().waiting())
                .map(KernelReport.Waiting::awaited).containsExactly(List.of("b"));
    }

    @Test
    void namesTheMembersThatHaveNotTestedTheFenceDevices() {
        assertThat(queries.testFencing(List.of("a", "ended", "b")).why()).containsOnlyKeys("a", "ended");
    }

    @Test
    void triesTheStateFolderAndLeavesNothingThere(@TempDir Path folder) throws IOException {
        assertThat(StateProbe.of(folder)).isEmpty();
        assertThat(folder).isEmptyDirectory();
        assertThat(StateProbe.of(Files.createFile(folder.resolve("file")))).map(Obstacle::kind)
                .contains(Obstacle.Kind.STATE_READ_ONLY);
    }

    @Test
    void usersShareAtMostOneRoundInASecond() {
        long start = System.nanoTime();
        for (int count = 0; count < 1000; count++) {
            queries.sharedProbes(List.of("b"), Long.MAX_VALUE);
        }
        assertThat(calls.longValue()).isBetween(1L, 1 + Duration.ofNanos(System.nanoTime() - start).toSeconds());
    }
}
