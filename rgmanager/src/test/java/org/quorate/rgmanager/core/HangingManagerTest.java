package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.pulse.Pulse;
import org.quorate.protocol.pulse.PulseQuestion;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;

/** What the other managers tell their cmands while one hangs. */
class HangingManagerTest {
    private static final ServiceName WEB = ServiceName.parse("web");

    @ParameterizedTest(name = "the owner has failed: {0}")
    @ValueSource(booleans = {true, false})
    void aMissingReportIsAwaitedOnlyForARecovery(boolean failed) {
        var cluster = new JobCluster(5, "", "", "");
        int owner = cluster.record().owner();
        int hanging = owner % 5 + 1;
        cluster.world.node(hanging).hangs = true;
        if (failed) {
            cluster.world.crash(cluster.world.node(owner));
        } else {
            cluster.world.membership.newEpoch();
        }
        cluster.pass(3);

        var waits = waits(cluster.world, hanging % 5 + 1, hanging);
        assertThat(waits.missed()).containsExactly(new NodeId(hanging));
        assertThat(waits.awaited()).as(cluster::log).hasSize(failed ? 1 : 0);
    }

    private static Pulse.Waits waits(World world, int node, int silent) {
        return world.node(node).manager.orElseThrow().waits(new PulseQuestion(List.of(new NodeId(silent))));
    }

    @ParameterizedTest(name = "{0}, central processing {1}, n{2} hangs")
    @CsvSource({"RELOCATE,0,3", "ENABLE,0,3", "RELOCATE,1,3", "RELOCATE,1,1", "DISABLE,1,1"})
    void answersTheClientAndKeepsTheService(ServiceRequest request, int central, int hanging) {
        var world = new World(new Random(2), 3, () -> Fixture.configuration(1, 3,
                "central_processing=\"" + central + "\"", """
                <failoverdomains><failoverdomain name="d" ordered="1">
                  <failoverdomainnode name="n2" priority="1"/></failoverdomain></failoverdomains>
                <service name="web" domain="d"><ip address="10.0.0.1"/></service>"""));
        world.runUntil(world.now().plus(Duration.ofSeconds(20)));
        assertThat(world.node(2).running).containsKey(WEB);
        if (request == ServiceRequest.ENABLE) {
            world.ask(world.node(2), new RgRequest.Act(ServiceRequest.DISABLE, WEB, 0, false));
            world.runUntil(world.now().plus(Duration.ofSeconds(20)));
        }
        world.node(hanging).hangs = true;
        int target = request == ServiceRequest.DISABLE ? 0 : 3;
        long client = world.ask(world.node(2), new RgRequest.Act(request, WEB, target, false));
        world.runUntil(world.now().plus(Duration.ofSeconds(19)));
        assertThat(world.nodes().stream()
                .anyMatch(one -> !one.hangs && !waits(world, one.id, hanging).awaited().isEmpty()))
                .as("a service that has run is held up").isEqualTo(request != ServiceRequest.ENABLE);
        world.crash(world.node(hanging));
        world.runUntil(world.now().plus(Duration.ofSeconds(60)));
        assertThat(world.answers).containsKey(client);
        boolean runs = world.nodes().stream().anyMatch(n -> n.running.containsKey(WEB));
        assertThat(runs).as("%s", world.answers.get(client)).isEqualTo(request == ServiceRequest.RELOCATE);
    }
}
