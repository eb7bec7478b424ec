package org.quorate.dlm.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.dlm.kernel.KernelEvent.RecoveryStage;
import org.quorate.dlm.range.RangeRequest;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.protocol.kernel.KernelStatus.Wait;

/** The writes to three kernels, in their order. The simulator has the races. */
class KernelLockspacesTest {
    private static final String FILES = "files";
    /** A name with the same id as "rnrsgud". */
    private static final String TWIN = "aspjwwk";

    private final Controllers cluster = new Controllers();

    private void mount(int node) {
        cluster.tell(node, new KernelEvent.MountBegan(FILES));
    }

    private void unmount(int node) {
        cluster.tell(node, new KernelEvent.UnmountBegan(FILES, false));
    }

    private void givenMounts(int... nodes) {
        for (int node : nodes) {
            mount(node);
            cluster.pass(1);
        }
        cluster.takeWrites();
    }

    private KernelStatus.Lockspace status(int node) {
        return cluster.node(node).status.lockspaces().getFirst();
    }

    @Test
    void allStopAndKnowEachOtherBeforeAnyStarts() {
        givenMounts(1);

        mount(2);

        assertThat(cluster.takeWrites()).containsExactly("1 stops", "1 adds 2", "2 identifies", "2 adds 1",
                "1 starts [1, 2]", "2 starts [1, 2]", "2 answers DONE");
    }

    @Test
    void aMountWaitsUntilCmandKnowsOfIt() {
        cluster.node(1).cmandConfirms = false;
        mount(1);
        cluster.pass(5);
        assertThat(cluster.takeWrites()).isEmpty();

        cluster.node(1).cmandConfirms = true;
        cluster.pass(1);

        assertThat(cluster.takeWrites()).containsExactly("1 identifies", "1 starts [1]", "1 answers DONE");
    }

    @Test
    void aFailedMemberIsDroppedAfterItsFencingAndLosesItsAddressFirst() {
        givenMounts(1, 2, 3);

        cluster.install(List.of(1, 2), List.of(3));
        cluster.pass(600);
        assertThat(cluster.takeWrites()).containsExactly("1 stops", "2 stops");
        assertThat(status(1)).returns(Wait.FENCING, KernelStatus.Lockspace::waits)
                .returns(List.of("node3"), KernelStatus.Lockspace::awaited);

        cluster.fenced(1);
        assertThat(cluster.takeWrites()).containsExactly("1 removes 3");
        assertThat(cluster.node(1).controller.isHeldUpBy(new NodeId(2))).isTrue();

        cluster.fenced(2);
        assertThat(cluster.takeWrites())
                .containsExactly("2 removes 3", "1 starts [1, 2] without [3]", "2 starts [1, 2] without [3]");
    }

    @Test
    void everyLaterStartRepeatsARemoval() {
        givenMounts(1, 2, 3);
        cluster.install(List.of(1, 2), List.of());
        cluster.takeWrites();

        unmount(2);

        assertThat(cluster.takeWrites()).contains("1 starts [1] without [2, 3]");
    }

    @Test
    void aNodeThatIsBackBeforeItsFencingJoinsOnlyAfterARecoveryWithoutIt() {
        givenMounts(1, 2, 3);
        cluster.node(2).recovery = RecoveryStage.REBUILDING;

        cluster.reboot(3);
        cluster.install(List.of(1, 2, 3), List.of());
        mount(3);
        cluster.pass(10);
        assertThat(cluster.takeWrites()).containsExactly("1 stops", "1 removes 3", "2 stops", "2 removes 3",
                "1 starts [1, 2] without [3]", "2 starts [1, 2] without [3]");

        cluster.node(2).recovery = RecoveryStage.DONE;
        cluster.pass(1);
        assertThat(cluster.takeWrites()).contains("1 adds 3", "1 starts [1, 2, 3]", "3 answers DONE");
    }

    @Test
    void aReplayFreezesTheFilesAndIsOverdueAfterAMinute() {
        givenMounts(1, 2, 3);
        cluster.node(1).recovery = RecoveryStage.REPLAYING;
        cluster.install(List.of(1, 2), List.of());

        cluster.pass(59);
        assertThat(status(1).waits()).isEqualTo(KernelStatus.Wait.RECOVERY);
        cluster.pass(3);
        assertThat(status(1).waits()).isEqualTo(KernelStatus.Wait.JOURNAL);

        cluster.node(1).recovery = RecoveryStage.DONE;
        cluster.pass(1);
        assertThat(status(1).isFrozen()).isFalse();
    }

    /** A spectator's mount waits for a node that may write. */
    @Test
    void aReplayHoldsUpNoMount() {
        cluster.node(1).recovery = RecoveryStage.REPLAYING;
        givenMounts(1);

        mount(2);
        cluster.pass(1);

        assertThat(cluster.takeWrites()).contains("2 answers DONE");
    }

    @Test
    void anEpochThatChangesNoMemberTouchesNothing() {
        givenMounts(1, 2);

        cluster.install(List.of(1, 2, 3), List.of());
        cluster.install(List.of(1, 2), List.of(3));
        cluster.fenced(1, 2);

        assertThat(cluster.takeWrites()).isEmpty();
        assertThat(status(1).isFrozen()).isFalse();
    }

    @Test
    void partitionsThatMergeKeepTheirListAndResetTheirConnections() {
        givenMounts(1, 2);
        List.of(1, 2, 3).forEach(node -> cluster.install(List.of(node), List.of()));
        assertThat(cluster.takeWrites()).containsExactly("1 stops", "2 stops");
        assertThat(status(1).waits()).isEqualTo(Wait.QUORUM);
        assertThat(cluster.node(1).retained).containsExactly(FILES);

        cluster.install(List.of(1, 2, 3), List.of());

        assertThat(cluster.takeWrites()).containsExactly("1 resets", "1 starts [1, 2]", "2 resets", "2 starts [1, 2]");
    }

    @ParameterizedTest(name = "after a partition: {0}, {1} for {2} s")
    @CsvSource({"false, CONNECTING, 4, false", "false, CONNECTING, 6, true", "false, REBUILDING, 600, false",
        "true, CONNECTING, 170, false", "true, CONNECTING, 190, true"})
    void aKernelThatDoesNotAnswerIsNamedForTheRollCall(boolean healed, RecoveryStage stage, int seconds,
            boolean named) {
        givenMounts(1, 2, 3);
        cluster.node(1).recovery = stage;
        cluster.node(1).kernelAwaits = 2;
        if (healed) {
            cluster.install(List.of(1), List.of());
        }

        cluster.install(List.of(1, 2), List.of());
        cluster.pass(seconds);

        assertThat(cluster.node(1).controller.unreachable()).isEqualTo(named ? List.of(new NodeId(2)) : List.of());
    }

    @ParameterizedTest(name = "the port of node {0}")
    @CsvSource({"1", "2"})
    void aBlockedPortFailsTheMountAndFreezesNobody(int blocked) {
        givenMounts(1);
        cluster.node(blocked).portOpen = false;

        mount(2);
        cluster.pass(59);
        assertThat(status(2).waits()).isEqualTo(Wait.PORT);
        cluster.pass(2);

        assertThat(cluster.takeWrites()).containsExactly("2 answers TIMED_OUT");
        assertThat(cluster.node(2).retained).isEmpty();
        assertThat(cluster.node(2).warnings).singleElement().asString()
                .contains("TCP port 21065 is blocked between this node and node1");
    }

    @Test
    void aMountGoesOnWhenItsPortOpens() {
        givenMounts(1);
        cluster.node(2).portOpen = false;
        mount(2);
        cluster.pass(10);

        cluster.node(2).portOpen = true;
        cluster.pass(3);

        assertThat(cluster.takeWrites()).endsWith("2 answers DONE");
    }

    @Test
    void aMountBesideAVictimStopsNobodyAndHoldsNoState() {
        givenMounts(1);
        cluster.install(List.of(1, 2), List.of(3));

        mount(2);
        cluster.pass(30);
        assertThat(cluster.node(2).retained).isEmpty();
        cluster.pass(31);

        assertThat(cluster.takeWrites()).containsExactly("2 answers TIMED_OUT");
        assertThat(cluster.node(2).warnings).singleElement().asString().contains("the fencing of node3");
    }

    @Test
    void anUnmountIsAnsweredWhenAllHaveStoppedAndKeepsTheAddresses() {
        givenMounts(1, 2);

        unmount(2);

        assertThat(cluster.takeWrites()).containsExactly("2 stops", "1 stops", "1 starts [1] without [2]",
                "2 forgets", "2 answers DONE");
        assertThat(cluster.node(2).retained).isEmpty();
    }

    @Test
    void anUnmountBesideAVictimWithoutAMountWaitsForNoFencing() {
        givenMounts(1, 2);
        cluster.install(List.of(1, 2), List.of(3));

        unmount(2);

        assertThat(cluster.takeWrites()).contains("1 starts [1] without [2]").endsWith("2 answers DONE");
    }

    @Test
    void anUnmountBesideAFailedMemberStartsNobodyWithoutIt() {
        givenMounts(1, 2, 3);
        cluster.install(List.of(1, 2), List.of(3));

        unmount(2);
        cluster.pass(600);

        assertThat(cluster.takeWrites()).noneMatch(write -> write.contains("starts"));
    }

    @Test
    void theOnlyMemberRunsAndUnmountsWithoutQuorum() {
        givenMounts(1);

        cluster.install(List.of(1), List.of());
        assertThat(status(1).isFrozen()).isFalse();
        unmount(1);

        assertThat(cluster.takeWrites()).containsExactly("1 stops", "1 forgets", "1 answers DONE");
    }

    @Test
    void thePortOpensToEachNodeThatHasBeenAMember() {
        cluster.reboot(1);
        cluster.install(List.of(1), List.of());
        assertThat(cluster.node(1).admitted).containsExactly("10.0.0.1");

        cluster.install(List.of(1, 2), List.of());
        cluster.install(List.of(1, 3), List.of());

        assertThat(cluster.node(1).admitted).containsExactly("10.0.0.1", "10.0.0.2", "10.0.0.3");
    }

    @Test
    void aWithdrawnFileSystemEndsDlmd() {
        givenMounts(1, 2);

        cluster.tell(2, new KernelEvent.UnmountBegan(FILES, true));

        assertThat(cluster.takeWrites()).containsExactly("2 aborts");
    }

    @ParameterizedTest
    @CsvSource({"lvm_global, NAME_IN_USE", "café, BAD_NAME", "rnrsgud, NAME_IN_USE"})
    void aMountUnderAnUnsafeNameIsRefused(String name, String verdict) {
        cluster.node(1).openInDlmd.add("lvm_global");
        cluster.tell(1, new KernelEvent.MountBegan(TWIN));
        cluster.takeWrites();

        cluster.tell(1, new KernelEvent.MountBegan(name));

        assertThat(cluster.takeWrites()).containsExactly("1 answers " + verdict);
        assertThat(cluster.node(1).retained).containsExactly(TWIN);
    }

    @Test
    void anEndingDlmdFailsTheMountsThatWait() {
        cluster.install(List.of(1), List.of());
        mount(1);

        cluster.tell(1, new KernelEvent.Closing());

        assertThat(cluster.takeWrites()).containsExactly("1 answers CLOSING");
    }

    @Test
    void aFailedNodesPosixLockIsGivenAwayOnlyAfterItsFencing() {
        givenMounts(1, 2, 3);
        var lock = new KernelEvent.RangeAsked(RangeRequest.lock(KernelStatus.idOf(FILES), 7, 1, 1, 0, 9, true, true));
        cluster.tell(1, lock);
        cluster.tell(2, lock);
        cluster.install(List.of(2, 3), List.of(1));
        assertThat(cluster.takeWrites()).containsExactly("1 answers the range with 0", "2 stops", "3 stops");

        cluster.fenced(2, 3);

        assertThat(cluster.takeWrites()).endsWith("2 answers the range with 0");
    }
}
