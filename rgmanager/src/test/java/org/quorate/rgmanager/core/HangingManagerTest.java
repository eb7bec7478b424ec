package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.rgmanager.RgRequest;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRequest;

/** A manager hangs while no member comes or goes. */
class HangingManagerTest {
    private static final ServiceName WEB = ServiceName.parse("web");

    @ParameterizedTest(name = "{1} of {0} nodes")
    @CsvSource({"2,1", "2,2", "3,1", "3,2", "3,3", "5,4"})
    void isFencedThoughNobodyAsksForAnything(int nodes, int hanging) {
        var cluster = new JobCluster(nodes, "", "", "");
        cluster.world.node(hanging).hangs = true;

        cluster.pass(26);

        assertThat(cluster.log()).containsOnlyOnce("has not answered")
                .contains("rgmanager on n" + hanging + " has not answered for 20 s");
    }

    @Test
    void aSlowAgentIsNoHungManager() {
        var cluster = new JobCluster("", "");
        cluster.world.durations.put("start script:job", Duration.ofMinutes(10));

        cluster.ask(cluster.record().owner(), ServiceRequest.RELOCATE, 0);
        cluster.pass(700);

        assertThat(cluster.log()).doesNotContain("has not answered");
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
        assertThat(world.node(hanging).hangs).as("nobody is cut off at once").isTrue();
        world.runUntil(world.now().plus(Duration.ofSeconds(60)));
        assertThat(world.answers).containsKey(client);
        assertThat(world.node(hanging).hangs).isFalse();
        boolean runs = world.nodes().stream().anyMatch(n -> n.running.containsKey(WEB));
        assertThat(runs).as("%s", world.answers.get(client)).isEqualTo(request == ServiceRequest.RELOCATE);
    }
}
