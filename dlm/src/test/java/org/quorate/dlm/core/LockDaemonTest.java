package org.quorate.dlm.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.api.dlm.LockMode.EX;
import static org.quorate.api.dlm.LockMode.NL;
import static org.quorate.api.dlm.LockMode.PR;
import static org.quorate.dlm.core.ScriptedCluster.SPACE;
import static org.quorate.dlm.core.ScriptedCluster.USUAL;
import static org.quorate.dlm.core.ScriptedCluster.lock;
import static org.quorate.dlm.core.ScriptedCluster.unlock;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.dlm.DlmEvent;
import org.quorate.api.dlm.DlmReply;
import org.quorate.api.dlm.DlmRequest;
import org.quorate.api.dlm.LockFlag;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.dlm.core.state.UserClass;
import org.quorate.protocol.cman.NodeId;

class LockDaemonTest {
    private final ScriptedCluster cluster = new ScriptedCluster(USUAL);

    private List<PeerMessage> messages() {
        return cluster.take(LockEffect.SendTo.class).stream().map(LockEffect.SendTo::message).toList();
    }

    private void use(int node, int times) {
        for (int i = 0; i < times; i++) {
            cluster.ask(node, lock(1, "a", EX));
            cluster.ask(node, unlock(1));
        }
    }

    @Test
    void remembersAMasterAndThenMovesItToTheOnlyUser() {
        use(1, 1);
        use(2, 1);
        messages();
        use(2, 1);
        assertThat(messages()).as("request and unlock, each with its answer").hasSize(4);
        use(2, USUAL.moveAfter());
        messages();
        use(2, 1);
        assertThat(messages()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"files, 1", "kernel:files, 1", "kernel:mail, 1", "mail, 0"})
    void aNameThatAnotherNodesKernelUsesIsRefused(String name, int refusals) {
        cluster.feed(1, new LockEvent.KernelAttached());
        cluster.feed(1, new LockEvent.Heard(new NodeId(2), 1, new PeerMessage.Spaces(List.of(SPACE, "kernel:files"))));

        cluster.ask(1, new DlmRequest.OpenLockspace(name, false));

        assertThat(cluster.take(LockEffect.Refuse.class)).hasSize(refusals);
    }

    @Test
    void dropsAResourceOnlyAfterItsUseHasEnded() {
        for (int minute = 0; minute < 10; minute++) {
            List.of(1, 2, 3).forEach(node -> use(node, 1));
            assertThat(messages()).noneMatch(PeerMessage.NotMaster.class::isInstance);
            cluster.pass(USUAL.keptUnused());
        }
        cluster.pass(USUAL.keptUnused().multipliedBy(3));
        use(2, 1);
        assertThat(messages()).anyMatch(PeerMessage.NotMaster.class::isInstance);
    }

    @Test
    void nodirNeedsNoLookupAndKeepsTheMasterInPlace() {
        for (int node : List.of(1, 2, 3)) {
            cluster.ask(node, new DlmRequest.CreateLockspace(SPACE, false, true, 0));
            use(node, 20);
        }
        assertThat(messages()).as("two remote nodes, 20 times, two operations with their answers").hasSize(2 * 20 * 4);
    }

    @Test
    void nodirFindsMastersThatOtherNodesChose() {
        cluster.ask(2, new DlmRequest.CreateLockspace(SPACE, false, true, 0));
        for (int i = 0; i < 20; i++) {
            cluster.ask(1, lock(i, "r" + i, EX));
            cluster.ask(2, lock(i, "r" + i, EX, LockFlag.NOQUEUE));
            assertThat(cluster.results()).containsExactly(i + " GRANTED", i + " EAGAIN");
        }
    }

    @ParameterizedTest
    @CsvSource({"0, OWNER, true", "0, OTHER, false", "0600, GROUP, false", "0660, GROUP, true", "0660, OTHER, false",
        "0644, OTHER, false", "0666, OTHER, true", "0606, GROUP, false"})
    void permissionsDecideWhoMayLock(int permissions, UserClass user, boolean allowed) {
        cluster.ask(1, new DlmRequest.CreateLockspace(SPACE, false, false, permissions));
        cluster.feed(1, new LockEvent.ClientConnected(2, 77, user));
        cluster.feed(1, new LockEvent.Asked(2, 1, new DlmRequest.AttachLockspace(SPACE)));
        cluster.feed(1, new LockEvent.Asked(2, 2, lock(1, "a", EX)));
        assertThat(cluster.locksOn(1)).isEqualTo(allowed ? 1 : 0);
    }

    @Test
    void otherUsersNeitherAdministerNorUseTheReserve() {
        var small = new ScriptedCluster(new Tuning(USUAL.round(), 400, USUAL.keptUnused(), 1, 8, 32, Optional.empty()));
        small.ask(1, new DlmRequest.CreateLockspace(SPACE, false, false, 0666));
        small.feed(1, new LockEvent.ClientConnected(1, 77, UserClass.OTHER));
        small.ask(1, new DlmRequest.Purge(SPACE));
        small.ask(1, new DlmRequest.ReleaseLockspace(SPACE, true));
        small.ask(1, new DlmRequest.CreateLockspace("rgmanager", false, false, 0666));
        IntStream.rangeClosed(1, 33).forEach(i -> small.ask(1, lock(i, "a", NL)));
        assertThat(small.take(LockEffect.Refuse.class)).extracting(it -> it.refused().code())
                .containsExactly("EACCES", "EACCES", "EACCES", "ENOMEM");
    }

    @Test
    void grantsNothingOnAPrivateResourceWithoutQuorum() {
        cluster.ask(1, lock(1, "a", PR));
        cluster.beginEpoch(false);
        cluster.ask(1, lock(2, "a", PR));
        assertThat(cluster.results()).containsExactly("1 GRANTED");
        cluster.beginEpoch(true);
        cluster.deliver(Integer.MAX_VALUE);
        assertThat(cluster.results()).containsExactly("2 GRANTED");
    }

    @Test
    void remoteHandoffTakesThreeUrgentMessages() {
        use(1, 1);
        use(3, 1);
        cluster.ask(2, lock(2, "a", EX, LockFlag.QUIET));
        cluster.take(LockEffect.class);
        cluster.ask(3, lock(3, "a", EX, LockFlag.QUIET));
        cluster.tell(2, unlock(2));
        assertThat(cluster.results()).containsExactly("3 GRANTED");
        assertThat(messages()).hasSize(5).filteredOn(PeerMessage::isUrgent).hasSize(3);
    }

    @Test
    void releasesTheLocksOfALargeClientInSlices() {
        IntStream.range(0, 5000).forEach(i -> cluster.ask(1, lock(i, "r" + i, EX)));
        cluster.feed(1, new LockEvent.ClientGone(1));
        assertThat(cluster.locksOn(1)).isEqualTo(5000 - USUAL.slice());
        cluster.pass(Duration.ofSeconds(1));
        assertThat(cluster.locksOn(1)).isZero();
    }

    /** Walking the queues in each operation would take minutes. */
    @Test
    @Timeout(60)
    void handlesLongQueuesInLinearTime() {
        int locks = 100_000;
        IntStream.range(0, locks).forEach(i -> cluster.ask(1, lock(i, "a", i < locks / 2 ? PR : EX)));
        IntStream.range(0, locks).forEach(i -> cluster.tell(1, unlock(i)));
        assertThat(cluster.results()).hasSize(locks).endsWith("99999 GRANTED");
    }

    @Test
    void refusesLocksPastTheLimitButServesModestClients() {
        var small = new ScriptedCluster(
                new Tuning(USUAL.round(), 400, USUAL.keptUnused(), 1, 8, 9000, Optional.empty()));
        IntStream.rangeClosed(1, 9001).forEach(i -> small.ask(1, lock(i, "a", NL)));
        assertThat(small.results()).hasSize(9000);
        assertThat(small.take(LockEffect.Refuse.class)).extracting(it -> it.refused().code()).containsExactly("ENOMEM");
        small.feed(1, new LockEvent.Asked(2, 1, new DlmRequest.OpenLockspace(SPACE, false)));
        small.feed(1, new LockEvent.Asked(2, 2, lock(1, "service", EX)));
        assertThat(small.results()).containsExactly("1 GRANTED");
    }

    @Test
    void aFullMasterRefusesOnlyLargeClientsUntilItHasRoom() {
        var small = new ScriptedCluster(
                new Tuning(USUAL.round(), 400, USUAL.keptUnused(), 1, 8, 9000, Optional.empty()));
        for (int node : List.of(1, 2, 3)) {
            IntStream.rangeClosed(1, 9000).forEach(i -> small.ask(node, lock(i, "a", NL)));
            small.beginEpoch(true);
        }
        assertThat(small.locksOn(3)).isEqualTo(8192);
        assertThat(small.results()).hasSize(2 * 9000 + 8192);
        assertThat(small.take(LockEffect.Refuse.class)).hasSize(808)
                .allMatch(it -> it.refused().code().equals("ENOMEM"));
        small.feed(2, new LockEvent.ClientGone(1));
        small.pass(Duration.ofSeconds(1));
        small.ask(3, lock(9000, "a", NL));
        assertThat(small.results()).containsExactly("9000 GRANTED");
    }

    @Test
    void timesOutEachRequestAtItsOwnLimit() {
        cluster.ask(1, lock(1, "a", EX, LockFlag.TIMEOUT));
        cluster.ask(2, lock(2, "a", EX, LockFlag.TIMEOUT));
        cluster.pass(Duration.ofMillis(500));
        cluster.ask(2, lock(3, "a", EX, LockFlag.TIMEOUT));
        cluster.pass(Duration.ofMillis(999));
        assertThat(cluster.results()).containsExactly("1 GRANTED", "2 ETIMEDOUT");
        cluster.pass(Duration.ofMillis(1));
        assertThat(cluster.results()).containsExactly("3 ETIMEDOUT");
    }

    @Test
    void opensNoLockspaceBeforeItHasReachedItsPeers() {
        cluster.restartDaemons();
        cluster.beginEpoch(true);
        cluster.handle(1, new LockEvent.Asked(1, 1, new DlmRequest.OpenLockspace(SPACE, false)));
        cluster.handle(1, new LockEvent.StateHeld(1));
        assertThat(cluster.replies(DlmReply.Done.class)).isEmpty();
        cluster.deliver(Integer.MAX_VALUE);
        assertThat(cluster.replies(DlmReply.Done.class)).hasSize(1);
    }

    @Test
    void listsALockspaceOpenedAtAnyPointOfRecovery() {
        for (int delivered = 0; delivered < 20; delivered++) {
            var open = new DlmRequest.OpenLockspace("late" + delivered, false);
            cluster.beginEpoch(true);
            cluster.deliver(delivered);
            List.of(2, 1, 3).forEach(node -> cluster.ask(node, open));
            cluster.ask(1, new DlmRequest.LockspacesQuery());
            assertThat(cluster.replies(DlmReply.Lockspaces.class).getFirst().lockspaces())
                    .allSatisfy(space -> assertThat(space.members()).containsExactly(1, 2, 3));
        }
    }

    @Test
    void purgesTheOrphansOfOneProcessOnAnotherNode() {
        cluster.feed(2, new LockEvent.ClientConnected(1, 77, UserClass.OWNER));
        cluster.ask(2, lock(1, "a", EX, LockFlag.PERSISTENT));
        cluster.feed(2, new LockEvent.ClientGone(1));
        cluster.ask(1, new DlmRequest.PurgeProcess(SPACE, 2, 78));
        assertThat(cluster.locksOn(2)).isOne();
        cluster.ask(1, new DlmRequest.PurgeProcess(SPACE, 2, 77));
        assertThat(cluster.locksOn(2)).isZero();
    }

    @Test
    void reportsLostQuorumOnlyToClientsThatAsked() {
        cluster.ask(1, new DlmRequest.WatchQuorum());
        cluster.beginEpoch(false);
        assertThat(cluster.take(LockEffect.Tell.class)).extracting(LockEffect.Tell::event)
                .containsExactly(new DlmEvent.QuorumLost());
    }

    @Test
    void refusesARequestWithoutLockspace() {
        cluster.ask(1, new DlmRequest.OpenLockspace(null, false));
        assertThat(cluster.take(LockEffect.Refuse.class).getFirst().refused().code()).isEqualTo("EINVAL");
    }
}
