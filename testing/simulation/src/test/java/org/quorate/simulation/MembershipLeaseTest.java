package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.WorldEvent;

/** The lease of a cluster without watchdogs: it stops a node that nobody confirms, and no healthy one. */
class MembershipLeaseTest {
    private static final String WEB = "service:web";
    private static final String THREE = Simulation.text("three-nodes.conf").replace("token=\"1000\"", "token=\"4000\"");

    /**
     * The fence device is broken, since the simulator's devices cut the power and this node is to run on. Only its core
     * is paused: unlike the real transport, the simulated one would blame the others for a pause of its own.
     */
    @Test
    void aResumedNodeThatHearsOnlyHeartbeatsStopsItsServices() {
        Script.play(THREE, script -> {
            script.site().group().judgeSilenceLocally();
            script.startAll();
            script.place(WEB, 1);
            script.breakFenceDevice(1);
            script.site().group().passOnlyHeartbeatsTo(new NodeId(1));
            IntStream.of(2, 3).forEach(other -> script.site().links().cut(new NodeId(1), new NodeId(other)));
            script.process(1, "cmand").hangCore(true);
            script.runFor(12);
            script.process(1, "cmand").hangCore(false);

            script.await("web is stopped", 7, () -> script.resources(WEB, 1).isEmpty());

            assertThat(script.epoch(1).quorate()).isFalse();
            keepsQuorum(script, 2, _ -> script.runFor(60));
        });
    }

    @ParameterizedTest(name = "the disk of node {0}")
    @ValueSource(ints = {1, 2})
    void aStalledDiskDuringAnExchangeStopsNothing(int stalled) {
        staysHealthy(script -> {
            script.node(stalled).cmand().orElseThrow().stallWrites(Duration.ofSeconds(50));
            script.node(3).machine().powerOff();
            script.runFor(70);
        });
    }

    @Test
    void aSlowAndLossyNetworkStopsNothing() {
        staysHealthy(script -> {
            script.site().links().worsen(Duration.ofMillis(800), 200);
            script.runFor(300);
        });
    }

    @Test
    void aPauseOfAllNodesStopsNothing() {
        staysHealthy(script -> {
            IntStream.rangeClosed(1, 3).forEach(id -> script.process(id, "cmand").hangCore(true));
            script.runFor(60);
            IntStream.rangeClosed(1, 3).forEach(id -> {
                script.process(id, "cmand").hangCore(false);
                script.runFor(2);
            });
            script.runFor(30);
        });
    }

    private static void staysHealthy(Consumer<Script> trouble) {
        Script.play(THREE, script -> {
            script.startAll();
            script.place(WEB, 1);
            keepsQuorum(script, 1, trouble);
            assertThat(script.isStarted(WEB, 1)).isTrue();
        });
    }

    private static void keepsQuorum(Script script, int node, Consumer<Script> trouble) {
        var losses = new ArrayList<WorldEvent>();
        script.site().world().watch(event -> {
            if (event instanceof WorldEvent.EpochInstalled(var id, var epoch) && id.number() == node
                    && !epoch.quorate()) {
                losses.add(event);
            }
        });
        trouble.accept(script);
        assertThat(losses).isEmpty();
        assertThat(script.epoch(node).quorate()).isTrue();
    }
}
