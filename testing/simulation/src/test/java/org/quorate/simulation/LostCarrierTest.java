package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.invariant.Undisturbed;

/** Of two nodes with a quorum disk and only watchdogs, the one with the services loses all its networks. */
class LostCarrierTest {
    private static void play(Consumer<Script> steps) {
        var pair = QuorumDiskScenario.withDefaultDisk(Simulation.text("two-nodes.conf"));
        var conf = WatchdogScenario.withoutDevices(pair).replaceAll("<heuristic[^>]*/>", "")
                .replace("<fence_daemon ", "<fence_daemon watchdog='/dev/watchdog' ");
        Script.play(WatchdogScenario.cluster(1, conf), script -> {
            script.withoutLockUsers();
            script.startAll();
            script.runFor(15);
            script.site().services().forEach(service -> script.place(service.text(), 2));
            script.runFor(10);
            script.isolate(2);
            script.node(2).hasCarrier(false);
            steps.accept(script);
        });
    }

    @Test
    void theOtherNodeTakesOver() {
        play(script -> script.await("all services run on node 1",
                () -> script.site().services().stream().allMatch(service -> script.isStarted(service.text(), 1))));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 6, 8})
    void aShortLossStopsNothing(int seconds) {
        play(script -> {
            var undisturbed = new Undisturbed();
            undisturbed.begin();
            script.site().world().watch(event -> assertThat(undisturbed.judge(event)).isEmpty());
            script.runFor(seconds);
            script.site().links().mend(new NodeId(1), new NodeId(2));
            script.site().links().mend(new NodeId(2), new NodeId(1));
            script.node(2).hasCarrier(true);
            script.runFor(60);
        });
    }
}
