package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.daemon.Reservations;

/** Clusters whose only fence method cuts off their storage, with the default timeouts. */
class StorageFencingTest {
    private static final String THREE = byStorage("three-nodes.conf");
    private static final String PAIR = byStorage("two-nodes.conf");

    private static String byStorage(String fixture) {
        return StorageScenario.byStorage(Simulation.text(fixture).replaceFirst("<totem[^>]*/>", ""), false);
    }

    private static String withWatchdog(String conf) {
        return WatchdogScenario.withWatchdog(conf, 4);
    }

    /** Starts all nodes, with the first service on node 1. */
    private static void play(String conf, Consumer<Script> steps) {
        Script.play(StorageScenario.cluster(1, "", conf), script -> {
            script.startAll();
            script.place(service(script), 1);
            steps.accept(script);
        });
    }

    private static String service(Script script) {
        return script.site().services().getFirst().text();
    }

    private static boolean hasKey(Script script, int node) {
        return script.site().reservations().hasKey(new NodeId(node));
    }

    private static boolean runsAll(Script script, int node) {
        return script.site().services().stream().allMatch(service -> script.isStarted(service.text(), node));
    }

    @Test
    void aSplitPairEndsWithOneOwner() {
        play(withWatchdog(PAIR), script -> {
            script.isolate(1);
            script.await("one node runs all", 60, () -> runsAll(script, 1) || runsAll(script, 2));
            int winner = runsAll(script, 1) ? 1 : 2;

            script.runFor(900);

            assertThat(runsAll(script, winner)).isTrue();
            assertThat(hasKey(script, winner)).as("the loser has booted, and leaves the winner's key").isTrue();
            assertThat(script.node(winner).watchdog().resets()).isZero();
        });
    }

    @Test
    void theWinnerGoesOnWhenTheLoserReturnsJustAfterTheRemoval() {
        play(WatchdogScenario.withWatchdog(PAIR, 60), script -> {
            script.site().services().forEach(service -> script.place(service.text(), 1));
            var winner = script.process(2, "cmand");
            script.node(1).machine().pause();
            script.await("the node with the services loses", () -> !hasKey(script, 1));
            script.runFor(1);

            script.node(1).machine().resume();

            awaitBothWithKeys(script);
            assertThat(winner.isAlive()).isTrue();
        });
    }

    @ParameterizedTest(name = "{0} ms later")
    @ValueSource(ints = {0, 200, 1000})
    void nobodyStaysWithoutAKeyWhenTheLinkHealsJustAfterTheRemoval(int millis) {
        play(withWatchdog(PAIR), script -> {
            script.isolate(1);
            script.await("one loses", () -> !hasKey(script, 1) || !hasKey(script, 2));

            script.site().world().time().after(Duration.ofMillis(millis), () -> heal(script));

            awaitBothWithKeys(script);
        });
    }

    @Test
    void aNodeThatLosesItsKeyAfterItsBootGetsItBack() {
        play(withWatchdog(PAIR), script -> {
            script.isolate(1);
            script.process(1, "fenced").pause();
            script.node(2).reboot();
            script.await("it has unfenced itself", () -> script.node(2).isComplete());
            script.process(1, "fenced").resume();
            script.await("the late agent removes the new key", () -> !hasKey(script, 2));

            heal(script);

            awaitBothWithKeys(script);
            assertThat(script.node(1).watchdog().resets()).isZero();
        });
    }

    @ParameterizedTest(name = "{0}, with watchdogs: {1}")
    @CsvSource({"fence_scsi, true", "fence_scsi, false", "fence_brocade, false"})
    void oneOfThreeThatLosesItsKeyAfterItsBootGetsItBack(String agent, boolean watchdog) {
        play((watchdog ? withWatchdog(THREE) : THREE).replace("fence_scsi", agent), script -> {
            var repair = script.site().reservations().disconnect(new NodeId(1));
            script.isolate(3);
            script.await("it is a victim", () -> script.epoch(1).isVictim(new NodeId(3)));
            script.node(3).reboot();
            script.await("it has unfenced itself", () -> script.node(3).isComplete());
            repair.run();
            script.await("the late agent removes the new key", () -> !hasKey(script, 3));
            assertThat(script.epoch(1).isVictim(new NodeId(3))).isTrue();

            heal(script);

            script.await("it is a member with its key", 180,
                    () -> hasKey(script, 3) && script.epoch(1).members().size() == 3);
        });
    }

    @ParameterizedTest
    @CsvSource({"fence_scsi, 235", "fence_brocade, 175"})
    void aBootedMajorityGoesOnWithinFiveMinutesWithoutANodeThatHangs(String agent, int spared) {
        play(coldStarting(agent), script -> {
            script.site().nodes().forEach(node -> node.machine().powerOff());
            script.node(2).machine().powerOn();
            script.node(3).machine().powerOn();

            script.runFor(spared);
            assertThat(hasKey(script, 1)).as("it may only boot slowly").isTrue();

            script.await("it runs again", 295 - spared,
                    () -> script.isStarted(service(script), 2) || script.isStarted(service(script), 3));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"fence_scsi", "fence_brocade"})
    void aNodeThatWentOnAloneIsResetBeforeABootedMajorityStarts(String agent) {
        returnAfterOverride(agent, _ -> { });
    }

    @Test
    void aNodeThatWentOnAloneAndCannotAskItsSwitchIsResetInTime() {
        returnAfterOverride("fence_brocade", script -> script.site().reservations().disconnect(new NodeId(1)));
    }

    @Test
    void aNodeThatWentOnAloneOutlastsABusySwitch() {
        play(coldStarting("fence_brocade"), script -> {
            ReturnAfterOverride.override(script.site(), script.node(1));
            script.await("it runs alone", () -> runsAll(script, 1));

            var repair = script.site().reservations().disconnect(new NodeId(1));
            script.runFor(25);
            repair.run();
            script.runFor(60);

            assertThat(runsAll(script, 1)).isTrue();
            assertThat(script.node(1).watchdog().resets()).isZero();
        });
    }

    @Test
    void aNodeThatWentOnAloneAndIgnoresItsKeyBreaksAnInvariant() {
        assertThatThrownBy(() -> returnAfterOverride("fence_scsi",
                script -> script.site().reservations().breakRule(Reservations.BrokenRule.LEASE_IGNORES_KEY)))
                .hasMessageContaining("two quorate partitions");
    }

    private static String coldStarting(String agent) {
        return ReturnAfterOverride.withDefaultDelay(withWatchdog(THREE)).replace("fence_scsi", agent);
    }

    /** The change comes just before the booted nodes cut node 1 off. */
    private static void returnAfterOverride(String agent, Consumer<Script> change) {
        play(coldStarting(agent), script -> {
            ReturnAfterOverride.override(script.site(), script.node(1));
            script.await("it runs alone", () -> runsAll(script, 1));
            int boots = script.node(1).machine().boots();
            script.node(2).machine().powerOn();
            script.node(3).machine().powerOn();
            script.runFor(agent.equals("fence_scsi") ? 235 : 175);
            change.accept(script);
            assertThat(runsAll(script, 1)).isTrue();
            assertThat(script.node(1).machine().boots()).isEqualTo(boots);
            script.process(1, "rgmanager").pause();

            script.await("the others run it", 120,
                    () -> script.isStarted(service(script), 2) || script.isStarted(service(script), 3));
        });
    }

    private static void heal(Script script) {
        var ids = script.site().nodes().stream().map(node -> node.machine().id()).toList();
        ids.forEach(one -> ids.stream().filter(other -> !script.site().links().hears(one, other))
                .forEach(other -> script.site().links().mend(one, other)));
    }

    private static void awaitBothWithKeys(Script script) {
        script.await("both are members with their keys", 180, () -> hasKey(script, 1) && hasKey(script, 2)
                && script.epoch(1).members().size() == 2 && script.epoch(2).members().size() == 2);
        script.awaitEveryService();
    }

    @ParameterizedTest(name = "node {0}")
    @ValueSource(ints = {1, 2})
    void oneOfAPairOutlivesTheOthersPowerCut(int victim) {
        play(withWatchdog(PAIR), script -> {
            script.node(victim).machine().powerOff();
            script.await("the other runs all", 70, () -> runsAll(script, 3 - victim));
            assertThat(script.node(3 - victim).watchdog().resets()).isZero();
        });
    }

    @Test
    void aNodeOfAPairThatReachesNeitherPeerNorDisksIsReset() {
        play(withWatchdog(PAIR), script -> {
            script.site().reservations().disconnect(new NodeId(1));
            script.isolate(1);
            script.await("the other runs all", 70, () -> runsAll(script, 2));
            assertThat(script.node(1).watchdog().resets()).isOne();
        });
    }

    @Test
    void aSplitPairWithoutWatchdogsKeepsItsDisksAndServices() {
        play(PAIR, script -> {
            script.isolate(1);
            script.runFor(120);
            assertThat(script.isStarted(service(script), 1)).isTrue();
            assertThat(hasKey(script, 1) && hasKey(script, 2)).isTrue();

            heal(script);

            awaitBothWithKeys(script);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"two-nodes.conf", "three-nodes.conf"})
    void withoutWatchdogsTheServicesReturnWithTheirNode(String fixture) {
        play(byStorage(fixture), script -> {
            script.node(1).machine().powerOff();
            script.runFor(120);
            assertThat(script.isStarted(service(script), 2)).isFalse();

            script.node(1).machine().powerOn();

            script.awaitEveryService();
            assertThat(hasKey(script, 1)).isTrue();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"two-nodes.conf", "three-nodes.conf"})
    void withoutWatchdogsACleanLeaveHandsOver(String fixture) {
        Script.play(StorageScenario.cluster(1, "", byStorage(fixture)), script -> {
            script.withoutLockUsers();
            script.startAll();
            script.place(service(script), 1);

            script.shutDown(1);

            script.await("it runs again", 10, () -> script.isStarted(service(script), 2));
            assertThat(script.epoch(2).victims()).isEmpty();
        });
    }

    @Test
    void aMajorityWaitsForTheWatchdogOfANodeThatCannotStop() {
        play(withWatchdog(THREE), script -> {
            script.process(1, "rgmanager").pause();
            script.isolate(1);
            script.await("it runs again", 30, () -> script.isStarted(service(script), 2));
            assertThat(script.node(1).watchdog().resets()).isOne();
        });
    }

    @Test
    void theWatchdogAloneReleasesNothing() {
        play(withWatchdog(THREE), script -> {
            var repair = script.site().reservations().disconnect(new NodeId(2));
            script.site().reservations().disconnect(new NodeId(3));
            script.node(1).machine().powerOff();
            script.runFor(60);
            assertThat(script.isStarted(service(script), 2)).isFalse();

            repair.run();

            script.await("it runs again", 10, () -> script.isStarted(service(script), 2));
        });
    }

    @Test
    void withoutWatchdogsAMajorityWaitsForAConfirmation() {
        play(THREE, script -> {
            script.node(1).machine().pause();
            script.runFor(120);
            assertThat(hasKey(script, 1)).isFalse();
            assertThat(script.isStarted(service(script), 2)).isFalse();

            script.node(1).machine().powerOff();
            script.node(3).vouchForOff(script.node(1));

            script.await("it runs again", 10, () -> script.isStarted(service(script), 2));
        });
    }
}
