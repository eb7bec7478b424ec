package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.Explanation;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.simulation.world.WorldEvent;

/** Cold starts of a database whose primary counts its commits in a stored value. */
class StoredValuesTest {
    private static final String DB = "service:db";
    private static final String THREE = StoredValuesScenario.conf("three-nodes.conf");

    private static String conf(String kind) {
        return switch (kind) {
            case "disk" -> QuorumDiskScenario.withDefaultDisk(THREE);
            case "arbiter" -> QuorumDiskScenario.withArbiter(THREE);
            case "standing" -> Scenario.lastNodeStanding(THREE);
            default -> THREE;
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"stopped manager", "disk", "arbiter", "standing"})
    void staleMajorityWaitsForTheNodeThatWentOnAlone(String kind) {
        Script.play(conf(kind), script -> {
            script.startAll();
            script.place(DB, 1);
            if (kind.equals("stopped manager")) {
                script.node(3).stopManager(true);
            } else {
                script.node(3).machine().powerOff();
            }
            script.runFor(40);
            script.node(2).machine().powerOff();
            script.runFor(40);
            awaitCommit(script);
            script.node(1).machine().powerOff();
            script.runFor(15);

            script.node(3).startManager();
            script.start(2, 3);
            script.runFor(60);

            assertThat(explanation(script).waitsFor()).contains("node1 may have newer data");
            script.start(1);
            awaitCommit(script);
        });
    }

    @ParameterizedTest(name = "{0}, with node {1} off beforehand")
    @CsvSource({"plain, 0", "disk, 0", "standing, 0", "plain, 3"})
    void majorityGoesOnAfterAPowerCutOfAll(String kind, int early) {
        Script.play(conf(kind), script -> {
            script.startAll();
            if (early != 0) {
                script.node(early).machine().powerOff();
                script.runFor(20);
            }
            awaitCommit(script);

            script.site().nodes().forEach(node -> node.machine().powerOff());
            script.start(2, 3);

            awaitCommit(script);
        });
    }

    private static void awaitCommit(Script script) {
        var confirmed = new AtomicBoolean();
        script.site().world().watch(event -> confirmed.compareAndSet(false,
                event instanceof WorldEvent.CountConfirmed));
        script.await("a commit is confirmed", confirmed::get);
    }

    private static Explanation explanation(Script script) {
        var reply = new AtomicReference<RgReply>();
        script.node(2).rgmanager().orElseThrow().ask(new RgRequest.ExplainQuery(new ServiceName(DB)), reply::set);
        script.await("the explanation", () -> reply.get() != null);
        return ((RgReply.Explained) reply.get()).explanation();
    }
}
