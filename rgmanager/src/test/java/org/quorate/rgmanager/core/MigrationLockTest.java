package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;

/** A VM was on its way, and nobody is left who knows. Its second lock tells where it may be. */
class MigrationLockTest {
    private static final ServiceName VM = new ServiceName("vm:guest");
    private static final int STAYED = 150;

    private World world = new World(new Random(1), 3, () -> Fixture.configuration(3, "<vm name='guest'/>"));
    private int source;
    private int target;
    private int third;

    @BeforeEach
    void theVmRuns() {
        pass(10);
        source = record(1).owner();
        target = source % 3 + 1;
        third = target % 3 + 1;
    }

    private void pass(int seconds) {
        world.runUntil(world.now().plus(Duration.ofSeconds(seconds)));
    }

    private ServiceRecord record(int node) {
        var services = (RgReply.Services) world.answers.get(world.ask(world.node(node), new RgRequest.ServicesQuery()));
        return services.services().getFirst();
    }

    private List<Integer> runsOn() {
        return world.nodes().stream().filter(n -> n.running.containsKey(VM)).map(n -> n.id).toList();
    }

    private RgReply act(int node, ServiceRequest request, int to) {
        long client = world.ask(world.node(node), new RgRequest.Act(request, VM, to, false));
        pass(5);
        return world.answers.get(client);
    }

    /** The source's machine dies when the VM has gone, and so do all managers; the third member's is back. */
    private void loseAllWhoKnow() {
        world.sent = _ -> {
            world.crash(world.node(source));
            world.crashManager(world.node(target));
            world.crashManager(world.node(third));
            world.at(Duration.ofSeconds(1), () -> world.startManager(world.node(third)));
        };
        act(source, ServiceRequest.MIGRATE, target);
        world.sent = _ -> { };
        world.calls.clear();
        pass(20);
    }

    @Test
    void doesNotStartAVmThatASilentTargetMayRun() {
        loseAllWhoKnow();
        assertThat(runsOn()).containsExactly(target);
        assertThat(world.expecting(VM)).containsExactly(target);
        assertThat(world.story).anyMatch(line -> line.endsWith(
                "vm:guest may have migrated to n" + target + ", where rgmanager has not joined; start it there"));
        assertThat(act(third, ServiceRequest.ENABLE, 0)).isEqualTo(new RgReply.Ended(ServiceResult.TRY_AGAIN, 0,
                "vm:guest may have migrated to n" + target + ", where rgmanager has not joined; start it there"));
    }

    @Test
    void startsTwiceWithoutTheMigrationLock() {
        world.arrivalsAreForgotten = true;
        assertThatThrownBy(this::loseAllWhoKnow).isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("vm:guest is started on node");
    }

    @Test
    void theTargetsNextManagerLooksAfterItAgain() {
        loseAllWhoKnow();
        world.startManager(world.node(target));
        pass(20);
        assertThat(runsOn()).containsExactly(target);
        assertThat(record(third).owner()).isEqualTo(target);
        assertThat(record(third).state()).isEqualTo(ServiceState.STARTED);
        assertThat(world.holder(VM)).isEqualTo(target);
        assertThat(world.expecting(VM)).as("its own lock is there").isEmpty();
        assertThat(world.calls).filteredOn(c -> world.node(target).running.containsKey(c.service()))
                .extracting(c -> c.agent().operation()).doesNotContain("stop");
    }

    @Test
    void stopsADisabledVmWhereItIsFound() {
        loseAllWhoKnow();
        assertThat(((RgReply.Ended) act(third, ServiceRequest.DISABLE, 0)).result()).isEqualTo(ServiceResult.SUCCESS);
        assertThat(runsOn()).containsExactly(target);
        world.startManager(world.node(target));
        pass(20);
        assertThat(runsOn()).isEmpty();
        assertThat(world.expecting(VM)).isEmpty();
        assertThat(record(third).state()).isEqualTo(ServiceState.DISABLED);
    }

    @Test
    void startsElsewhereOnceTheTargetIsFenced() {
        loseAllWhoKnow();
        world.crash(world.node(target));
        pass(20);
        assertThat(runsOn()).hasSize(1);
        assertThat(record(third).state()).isEqualTo(ServiceState.STARTED);
        assertThat(world.holder(VM)).isEqualTo(record(third).owner());
    }

    @Test
    void startsOnceTheTargetConfirmsTheVmIsAbsent() {
        world.migration = STAYED;
        loseAllWhoKnow();
        assertThat(runsOn()).as("it died with its node").isEmpty();
        assertThat(world.expecting(VM)).containsExactly(target);
        world.startManager(world.node(target));
        pass(20);
        assertThat(runsOn()).hasSize(1).containsExactly(record(third).owner());
        assertThat(world.expecting(VM)).isEmpty();
    }

    @Test
    void centralProcessingAlsoRetries() {
        world = new World(new Random(1), 3, () -> Fixture.configuration(1, 3, "central_processing='1'",
                "<vm name='guest'/>"));
        theVmRuns();
        world.migration = STAYED;
        loseAllWhoKnow();
        assertThat(world.expecting(VM)).containsExactly(target);
        long before = starts();
        pass(30);
        assertThat(starts()).as("it may have been sent to a silent member").isGreaterThan(before + 1);
        world.startManager(world.node(target));
        pass(20);
        assertThat(runsOn()).hasSize(1).containsExactly(record(third).owner());
    }

    private long starts() {
        return world.story.stream().filter(line -> line.contains("remote start of vm:guest")).count();
    }

    @Test
    void aSilentMemberThatWasNeverSentItIsInNobodysWay() {
        world.crashManager(world.node(third));
        world.crash(world.node(source));
        pass(10);
        assertThat(runsOn()).hasSize(1).doesNotContain(third);
    }

    @ParameterizedTest(name = "the agent answers {0}")
    @ValueSource(ints = {0, 1, 6, 7, STAYED})
    void releasesTheLockAfterMigration(int code) {
        world.migration = code;
        act(source, ServiceRequest.MIGRATE, target);
        assertThat(world.calls).extracting(c -> c.agent().operation()).contains("migrate");
        assertThat(world.expecting(VM)).isEmpty();
    }

    @Test
    void aTargetThatMissedTheEndExpectsItNoMoreWhenItIsBack() {
        world.migration = STAYED;
        world.sent = _ -> world.crashManager(world.node(target));
        act(source, ServiceRequest.MIGRATE, target);
        assertThat(world.expecting(VM)).containsExactly(target);
        world.startManager(world.node(target));
        pass(60);
        assertThat(world.expecting(VM)).isEmpty();
        assertThat(runsOn()).containsExactly(source);
    }

    /** It went on before its lock had followed it, and whoever knew of both ways has gone. */
    @Test
    void releasesTheLockOnceTheVmIsFound() {
        world.sent = _ -> world.crash(world.node(source));
        world.ask(world.node(source), new RgRequest.Act(ServiceRequest.MIGRATE, VM, target, false));
        var late = world.now().plus(Duration.ofSeconds(5));
        while (world.now().isBefore(late) && world.story.stream().noneMatch(
                line -> line.contains("[" + target + "] Service vm:guest started"))) {
            world.runUntil(world.now().plus(Duration.ofMillis(1)));
        }
        assertThat(world.holder(VM)).as("its lock waits for fencing").isNotEqualTo(target);
        world.sent = _ -> {
            world.crashManager(world.node(target));
            world.crashManager(world.node(third));
            world.at(Duration.ofSeconds(2), () -> world.startManager(world.node(third)));
            world.at(Duration.ofSeconds(3), () -> world.startManager(world.node(target)));
        };
        act(target, ServiceRequest.MIGRATE, third);
        pass(20);
        assertThat(runsOn()).containsExactly(third);
        assertThat(world.expecting(VM)).isEmpty();
    }

    @ParameterizedTest(name = "central_processing={0}, recovery={1}")
    @CsvSource({"0, restart", "0, relocate", "1, restart", "1, relocate"})
    void restartsAFailedVmOnceTheTargetAnswers(int central, String recovery) {
        world = new World(new Random(1), 3, () -> Fixture.configuration(1, 3, "central_processing='" + central + "'",
                "<vm name='guest' recovery='" + recovery + "'/>"));
        theVmRuns();
        world.migration = STAYED;
        world.sent = _ -> world.crashManager(world.node(target));
        act(source, ServiceRequest.MIGRATE, target);
        world.node(source).running.clear();
        pass(20);
        assertThat(record(third).state()).as("it may have been sent to a silent member")
                .isEqualTo(ServiceState.STOPPED);
        world.startManager(world.node(target));
        pass(20);
        assertThat(runsOn()).hasSize(1).containsExactly(record(third).owner());
    }

    @Test
    void migratedVmIsNotAFailure() {
        world.sent = _ -> {
            world.crashManager(world.node(source));
            world.crashManager(world.node(target));
            world.at(Duration.ofSeconds(1), () -> world.startManager(world.node(source)));
        };
        act(source, ServiceRequest.MIGRATE, target);
        pass(20);
        assertThat(record(third).state()).isEqualTo(ServiceState.STARTED);
        assertThat(runsOn()).containsExactly(target);
        world.startManager(world.node(target));
        pass(20);
        assertThat(record(third)).satisfies(vm -> {
            assertThat(vm.state()).isEqualTo(ServiceState.STARTED);
            assertThat(vm.owner()).isEqualTo(target);
        });
        assertThat(world.calls).extracting(c -> c.agent().operation()).doesNotContainSubsequence("migrate", "stop");
    }

    @Test
    void recoversAVmThatDiedWithItsManagerDespiteSilentMembers() {
        world.crashManager(world.node(third));
        world.crashManager(world.node(source));
        world.node(source).running.clear();
        world.startManager(world.node(source));
        pass(20);
        assertThat(runsOn()).hasSize(1).doesNotContain(third);
    }

    @Test
    void withoutQuorumItIsStoppedWhereItHasArrivedThoughItsLockHasNot() {
        world.sent = _ -> {
            world.crash(world.node(source));
            world.crash(world.node(third));
            assertThat(runsOn()).containsExactly(target);
            assertThat(world.holder(VM)).isEqualTo(source);
        };
        world.ask(world.node(source), new RgRequest.Act(ServiceRequest.MIGRATE, VM, target, false));
        pass(1);
        assertThat(runsOn()).isEmpty();
        assertThat(world.expecting(VM)).as("it may be on its way still").containsExactly(target);
    }

    @Test
    void releasesTheLockIfTheSourceForgetsTheMigration() {
        world.migration = STAYED;
        world.sent = _ -> {
            world.crashManager(world.node(source));
            world.at(Duration.ofSeconds(1), () -> world.startManager(world.node(source)));
        };
        act(source, ServiceRequest.MIGRATE, target);
        pass(10);
        assertThat(world.expecting(VM)).isEmpty();
        assertThat(runsOn()).containsExactly(source);
    }

    /** Its libvirt does not answer, while the VM runs on. */
    @Test
    void doesNotStartWhileTheStateOnTheTargetIsUnknown() {
        world.sent = _ -> {
            world.crash(world.node(source));
            world.agentFailures = 1;
        };
        act(source, ServiceRequest.MIGRATE, target);
        pass(20);
        assertThat(runsOn()).containsExactly(target);
        assertThat(world.expecting(VM)).containsExactly(target);
        assertThat(world.calls).filteredOn(c -> world.node(third).running.containsKey(c.service())).isEmpty();
        world.agentFailures = 0;
        pass(20);
        assertThat(runsOn()).containsExactly(target);
        assertThat(record(third).owner()).isEqualTo(target);
        assertThat(record(third).state()).isEqualTo(ServiceState.STARTED);
        assertThat(world.expecting(VM)).as("its own lock is there").isEmpty();
    }

    /** Whoever could not be asked can be, and nobody comes or goes: no other member would think of the VM again. */
    @ParameterizedTest(name = "central_processing={0}, frozen={1}")
    @CsvSource({"0, false", "0, true", "1, false", "1, true"})
    void deferredStartSurvivesAPeriodWithoutStarts(int central, boolean frozen) {
        world = new World(new Random(1), 3, () -> Fixture.configuration(1, 3, "central_processing='" + central + "'",
                "<vm name='guest'/>"));
        theVmRuns();
        world.migration = STAYED;
        world.sent = _ -> {
            world.crash(world.node(source));
            world.agentFailures = 1;
        };
        act(source, ServiceRequest.MIGRATE, target);
        pass(20);
        holdBack(frozen, true);
        world.agentFailures = 0;
        pass(20);
        assertThat(runsOn()).isEmpty();
        holdBack(frozen, false);
        assertThat(runsOn()).hasSize(1).containsExactly(record(third).owner());
    }

    private void holdBack(boolean frozen, boolean now) {
        world.ask(world.node(third), frozen
                ? new RgRequest.Act(now ? ServiceRequest.FREEZE : ServiceRequest.UNFREEZE, VM, 0, false)
                : new RgRequest.SetLock(now));
        pass(20);
    }

    @Test
    void doesNotMigrateToANodeWithUnknownState() {
        world.agentFailures = 1;
        assertThat(act(source, ServiceRequest.MIGRATE, target)).isEqualTo(new RgReply.Ended(ServiceResult.TRY_AGAIN, 0,
                "n" + target + " is not ready for it (the agent on n" + target + " cannot tell whether vm:guest runs"
                + " there: status on vm \"guest\" returned 1 (generic error))"));
        assertThat(world.calls).extracting(c -> c.agent().operation()).doesNotContain("migrate");
        assertThat(world.expecting(VM)).isEmpty();
    }

    @Test
    void doesNotMigrateToANodeThatCannotPrepare() {
        world.crashManager(world.node(target));
        pass(1);
        assertThat(((RgReply.Ended) act(source, ServiceRequest.MIGRATE, target)).result())
                .isEqualTo(ServiceResult.NO_NODE);
        assertThat(world.calls).extracting(c -> c.agent().operation()).doesNotContain("migrate");
    }
}
