package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.protocol.rgmanager.ServiceRequest.STOP_USER;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** The stops that nobody has ordered leave alone what the cluster has not started. */
class SparedWorkTest {
    private static final String A = "<service name='a'><fs name='disk' device='/dev/a'/></service>";
    private static final ServiceName NAME = ServiceName.parse("a");

    private final ServiceWorld cluster = new ServiceWorld(false, A);
    private final World world = cluster.world;
    private final Node node = world.node(2);

    @BeforeEach
    void disableTheService() {
        cluster.pass(30);
        cluster.act(DISABLE, "a", 0);
        cluster.pass(5);
        world.calls.clear();
    }

    private List<String> stops() {
        return world.calls.stream().map(call -> call.agent().line()).filter(line -> line.contains("stop")).toList();
    }

    private void restartManager() {
        world.crashManager(node);
        world.startManager(node);
        cluster.pass(20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "orderly restart", "restart of all daemons"})
    void restartedManagerLeavesARestoreAlone(String how) {
        cluster.startByHand(2, "a", "fs:disk");

        switch (how) {
            case "crash" -> world.crashManager(node);
            case "orderly restart" -> node.tell(new ServicesEvent.EndAsked());
            default -> node.stopDaemons();
        }
        cluster.pass(5);
        node.startDaemons();
        cluster.pass(150);

        assertThat(stops()).isEmpty();
        assertThat(cluster.sightings()).as(cluster::story).containsExactly("WHOLE on 2");
    }

    @Test
    void restartedManagerStopsAStartThatWasUnderWay() {
        world.durations.put("start fs:disk", Duration.ofSeconds(10));
        world.ask(node, new RgRequest.Act(ENABLE, NAME, 2, false));
        cluster.pass(5);
        // The write of the state file can be lost with the process.
        node.remembered = List.of();

        restartManager();

        assertThat(stops()).as(cluster::story).isNotEmpty();
    }

    @Test
    void restartedManagerStopsARecordedServiceWhoseLockIsGone() {
        cluster.act(ENABLE, "a", 2);
        var recorded = node.remembered;
        cluster.act(DISABLE, "a", 0);
        cluster.pass(5);
        cluster.startByHand(2, "a", "fs:disk");
        node.remembered = recorded;

        restartManager();

        assertThat(cluster.nodeOf("a")).as(cluster::story).isZero();
    }

    @Test
    void onlyTheStopsWithoutALockAreMarkedAsPrecautions() {
        world.crash(node);
        cluster.pass(120);
        cluster.act(ENABLE, "a", 2);
        cluster.act(DISABLE, "a", 0);

        assertThat(world.calls.stream().map(call -> call.agent())
                .filter(call -> call.type().equals("fs") && call.operation().equals("stop"))
                .map(call -> call.environment().containsKey("QUORATE_PRECAUTION"))).containsExactly(true, false);
    }

    @Test
    void cleanUpOfTheBootIsRepeatedUntilItHasFinished() {
        world.durations.put("stop fs:disk on 2", Duration.ofSeconds(30));
        world.crash(node);
        while (node.manager.isEmpty()) {
            cluster.pass(1);
        }
        cluster.pass(1);
        world.durations.clear();
        cluster.startByHand(2, "a", "fs:disk");

        restartManager();

        assertThat(cluster.nodeOf("a")).as(cluster::story).isZero();
    }

    @Test
    void serviceThatWasAddedWhileTheManagerWasDownGetsNoStop() {
        world.crashManager(node);
        cluster.update(A + "<service name='b' autostart='0'><fs name='more' device='/dev/b'/></service>");
        cluster.pass(20);
        cluster.startByHand(2, "b", "fs:more");

        restartManager();

        assertThat(cluster.nodeOf("b")).as(cluster::story).isEqualTo(2);
    }

    @Test
    void redefinedServiceWithoutNewResourcesGetsNoStop() {
        cluster.startByHand(2, "a", "fs:disk");

        cluster.update(A.replace("name='a'", "name='a' nfslock='1'"));
        cluster.pass(20);

        assertThat(stops()).isEmpty();
    }

    @Test
    void nodeThatGivesUpAMoveRunsNoStopIfItBeganNoStart() {
        cluster.update("<failoverdomains><failoverdomain name='one' restricted='1'><failoverdomainnode name='n1'/>"
                + "</failoverdomain></failoverdomains>" + A.replace("name='a'", "name='a' domain='one'"));
        cluster.pass(20);
        cluster.act(ENABLE, "a", 1);
        cluster.act(STOP_USER, "a", 0);
        world.exitCodes.put("start fs:disk", 1);
        world.exitCodes.put("stop fs:disk on 2", 1);

        cluster.answerTo(world.ask(node, new RgRequest.Act(RELOCATE, NAME, 0, false)));

        assertThat(cluster.why("a").record().state()).as(cluster::story).isNotEqualTo(ServiceState.FAILED);
    }
}
