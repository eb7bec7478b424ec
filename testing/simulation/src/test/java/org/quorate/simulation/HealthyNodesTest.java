package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.WorldEvent;

/** Ordinary events in clusters with only watchdogs and the default timeouts. None may cost a healthy node. */
class HealthyNodesTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final String WEB = "service:web";
    private static final String THREE = selfFencing(Simulation.text("three-nodes.conf"));
    private static final String FIVE = selfFencing(Simulation.text("five-nodes.conf"));
    private static final String PAIR = selfFencing(QuorumDiskScenario.withArbiter(Simulation.text("two-nodes.conf")));
    private static final Duration STALL = Duration.ofSeconds(50);
    private static final Duration FOR_GOOD = Duration.ofDays(1);

    private static String selfFencing(String conf) {
        return WatchdogScenario.withWatchdog(WatchdogScenario.withoutDevices(conf), 4)
                .replaceFirst("<totem[^>]*/>", "").replace(" domain=\"first\"", "");
    }

    /** Starts all nodes, with web on the owner, which must neither be reset nor lose quorum while it runs web. */
    private static void play(String conf, int owner, Consumer<Script> steps) {
        Script.play(WatchdogScenario.cluster(1, conf), script -> {
            script.site().group().judgeSilenceLocally();
            script.withoutLockUsers();
            script.startAll();
            script.place(WEB, owner);
            script.site().world().watch(event -> {
                if (event instanceof WorldEvent.EpochInstalled(var node, var epoch) && node.number() == owner
                        && !script.resources(WEB, owner).isEmpty()) {
                    assertThat(epoch.quorate()).as("the owner's quorum").isTrue();
                }
            });
            steps.accept(script);
            assertThat(script.node(owner).watchdog().resets()).as("the owner's resets").isZero();
        });
    }

    private static void stop(Script script, int node) {
        script.node(node).rebootInOrder(Duration.ZERO, FOR_GOOD);
    }

    private static void awaitOff(Script script, int... nodes) {
        script.await("they are off", 200, () -> IntStream.of(nodes).noneMatch(id -> script.node(id).machine().isOn()));
    }

    private static void assertNoResets(Script script) {
        assertThat(script.site().nodes()).allMatch(node -> node.watchdog().resets() == 0);
    }

    @ParameterizedTest(name = "{0} nodes, the disk of node {1}, last node standing: {2}")
    @CsvSource({"3, 1, false", "3, 2, false", "3, 2, true", "5, 1, false", "5, 2, false", "5, 2, true"})
    void aStalledDiskResetsNobody(int nodes, int stalled, boolean standing) {
        var conf = nodes == 3 ? THREE : FIVE;
        play(standing ? Scenario.lastNodeStanding(conf) : conf, 1, script -> {
            script.node(stalled).cmand().orElseThrow().stallWrites(STALL);
            stop(script, 3);
            script.runFor(90);
            assertThat(script.epoch(1).members()).hasSize(nodes - 1);
            assertThat(script.isStarted(WEB, 1)).isTrue();
            assertNoResets(script);
        });
    }

    /** Where node 1 was the lock's master, the unlock of node 2 waits for the next epoch, and so for the disk. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {9, 10, 11, 12})
    void theOwnerAndItsHeirLeaveInOrderWhileADiskStalls(long seed) {
        Script.play(WatchdogScenario.cluster(FIRST_SEED + seed, THREE), script -> {
            script.withoutLockUsers();
            script.startAll();
            script.place(WEB, 1);
            script.node(3).cmand().orElseThrow().stallWrites(STALL);
            script.place(WEB, 2);
            stop(script, 1);
            script.await("its dlmd has ended", () -> script.node(1).machine().process("dlmd").isEmpty());
            stop(script, 2);
            script.await("its rgmanager has ended", 100, () -> script.node(2).rgmanager().isEmpty());
            script.runFor(1);
            assertThat(script.node(2).holdsState()).as("whether a stop of dlmd would get it fenced").isFalse();
            awaitOff(script, 1, 2);
            assertNoResets(script);
        });
    }

    @ParameterizedTest(name = "the disk of node {0}")
    @ValueSource(ints = {1, 2})
    void oneOfTwoLeavesInOrderThoughADiskStalls(int stalled) {
        Script.play(Simulation.text("two-nodes.conf"), script -> {
            script.withoutLockUsers();
            script.startAll();
            script.site().world().watch(event -> {
                if (event instanceof WorldEvent.EpochInstalled(_, var epoch)) {
                    assertThat(epoch.victims()).isEmpty();
                }
            });
            script.node(stalled).cmand().orElseThrow().stallWrites(STALL);
            stop(script, 2);
            awaitOff(script, 2);
            script.runFor(90);
            assertThat(script.isStarted(WEB, 1)).isTrue();
        });
    }

    @Test
    void aNodeWhoseLeaseEndsStopsItsServicesThoughTheExchangeIsStuck() {
        Script.play(WatchdogScenario.cluster(1, THREE), script -> {
            script.withoutLockUsers();
            script.startAll();
            script.place(WEB, 1);
            script.site().group().judgeSilenceLocally();
            script.site().group().passOnlyHeartbeatsTo(new NodeId(1));
            script.await("it has disarmed", 14, () -> !script.node(1).watchdog().isArmed());
            assertThat(script.node(1).watchdog().resets()).isZero();
        });
    }

    @ParameterizedTest(name = "{0} nodes, a stop of {1} s")
    @CsvSource({"2, 20", "2, 100", "3, 0", "3, 20", "3, 100", "5, 20", "5, 100"})
    void aShutdownOfAllResetsNobody(int nodes, int seconds) {
        play(nodes == 2 ? PAIR : nodes == 3 ? THREE : FIVE, 1, script -> {
            IntStream.rangeClosed(2, nodes).forEach(id -> stop(script, id));
            script.node(1).rebootInOrder(Duration.ofSeconds(seconds), FOR_GOOD);
            awaitOff(script, IntStream.rangeClosed(1, nodes).toArray());
            assertNoResets(script);
            script.startAll();
        });
    }

    @Test
    void aNodeThatHasJustBootedSucceedsTheArbitersMaster() {
        var conf = selfFencing(QuorumDiskScenario.withArbiter(Simulation.text("three-nodes.conf")));
        play(conf, 2, script -> {
            IntStream.of(1, 3).forEach(id -> stop(script, id));
            awaitOff(script, 1, 3);
            script.runFor(30);
            script.start(1);
            script.site().world().watch(event -> {
                if (event instanceof WorldEvent.EpochInstalled(var node, var epoch) && node.number() == 1) {
                    assertThat(epoch.quorate()).as("the heir's quorum").isTrue();
                }
            });
            stop(script, 2);
            awaitOff(script, 2);
            script.runFor(30);
            assertThat(script.isStarted(WEB, 1)).isTrue();
        });
    }

    @Test
    void anyMajorityStartsAgainAfterAShutdownOfAll() {
        play(THREE, 1, script -> {
            IntStream.of(2, 3).forEach(id -> stop(script, id));
            script.node(1).rebootInOrder(Duration.ofSeconds(20), FOR_GOOD);
            awaitOff(script, 1, 2, 3);
            script.start(2, 3);
            script.await("web runs again", () -> script.isStarted(WEB, 2) || script.isStarted(WEB, 3));
        });
    }

    @Test
    void theLastNodeGoesOnAndTheOthersGetTheirVotesBack() {
        play(THREE, 1, script -> {
            for (int node : List.of(3, 2)) {
                stop(script, node);
                awaitOff(script, node);
            }
            script.runFor(60);
            assertThat(script.isStarted(WEB, 1)).isTrue();
            script.startAll();
            assertThat(script.epoch(1).votes()).isEqualTo(3);
            assertThat(script.epoch(1).quorum()).isEqualTo(2);
        });
    }

    /** The nodes whose link breaks are reset and boot again, perhaps many times. */
    @ParameterizedTest(name = "the owner is node {0}")
    @ValueSource(ints = {1, 2, 3})
    void aBrokenLinkBetweenTwoOtherNodesStopsNothing(int owner) {
        play(THREE, owner, script -> {
            var one = new NodeId(owner % 3 + 1);
            var other = new NodeId((owner + 1) % 3 + 1);
            script.site().links().cut(one, other);
            script.site().links().cut(other, one);
            script.runFor(600);
            assertThat(script.isStarted(WEB, owner)).isTrue();
        });
    }

    @Test
    void aNodeThatReturnsWithoutLocksIsNoVictim() {
        play(THREE, 1, script -> {
            script.isolate(3);
            script.await("it is a victim", () -> !script.epoch(1).victims().isEmpty());
            script.await("it is waited out", () -> script.epoch(1).victims().isEmpty());
            script.site().world().watch(event -> {
                if (event instanceof WorldEvent.EpochInstalled(var node, var epoch) && node.number() == 1) {
                    assertThat(epoch.victims()).isEmpty();
                }
            });
            IntStream.of(1, 2).mapToObj(NodeId::new).forEach(other -> {
                script.site().links().mend(other, new NodeId(3));
                script.site().links().mend(new NodeId(3), other);
            });
            script.await("it has rejoined", () -> script.epoch(1).members().size() == 3);
            assertNoResets(script);
        });
    }
}
