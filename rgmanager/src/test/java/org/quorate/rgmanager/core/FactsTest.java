package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.attribute.NodeAttribute;

/** The facts for the verdict, for each kind of service and recovery, as every member tells them. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class FactsTest {
    private static final String PLAIN = "<service name='s' recovery='%s'><script name='part'/></service>";
    private static final String SUBTREE =
            "<service name='s' recovery='%s'><script name='part' __independent_subtree='1'/></service>";
    private static final String REPLICATED = "<service name='s' recovery='%s' instances='all'><db name='part'/>"
            + "<primary><ip address='10.0.0.1'/></primary></service>";
    private static final Map<String, String> SERVICES = Map.of("plain", PLAIN, "subtree", SUBTREE,
            "primary", REPLICATED, "replica", REPLICATED, "address", REPLICATED);

    private final boolean central;
    private ServiceWorld cluster;

    FactsTest(boolean central) {
        this.central = central;
    }

    private void start(String services) {
        cluster = new ServiceWorld(central, services);
        cluster.pass(30);
    }

    private ServiceFacts facts() {
        var all = cluster.world.nodes().stream().map(cluster.world::facts).distinct().toList();
        assertThat(all).as(cluster::story).hasSize(1);
        return all.getFirst();
    }

    private String failure() {
        return facts().failures().stream().map(one -> one.givenUp() ? "given up" : "recovered").findFirst().orElse("");
    }

    private void failOnce(String what) {
        int owner = cluster.nodeOf("s");
        String call = switch (what) {
            case "primary" -> "status db:part on " + owner;
            case "replica" -> "status db:part on " + (owner % 3 + 1);
            case "address" -> "status ip:10.0.0.1 on " + owner;
            default -> "status script:part on " + owner;
        };
        cluster.world.exitCodes.put(call, 1);
        for (int step = 0; step < 2000 && cluster.why("s").decisions().stream()
                .noneMatch(one -> one.why().contains("check failed")); step++) {
            cluster.world.runUntil(cluster.world.now().plus(Duration.ofMillis(10)));
        }
        cluster.world.exitCodes.clear();
        cluster.pass(30);
    }

    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource({"plain, restart, recovered", "plain, relocate, recovered", "plain, disable, given up",
        "subtree, restart, recovered", "primary, restart, recovered", "primary, relocate, recovered",
        "primary, disable, given up", "replica, disable, recovered", "address, restart, recovered",
        "address, disable, given up"})
    void tellsOfAFailureUntilAnAdministratorTakesNote(String what, String recovery, String failure) {
        start(SERVICES.get(what).formatted(recovery));
        assertThat(failure()).isEmpty();

        failOnce(what);
        assertThat(failure()).as(cluster::story).isEqualTo(failure);
        assertThat(facts().failures().getFirst().cause()).contains("check failed");

        cluster.act(ServiceRequest.DISABLE, "s", 0);
        cluster.pass(10);
        assertThat(failure()).as(cluster::story).isEmpty();
    }

    @Test
    void aResetEndsARecovery() {
        start(PLAIN.formatted("restart"));
        failOnce("plain");
        cluster.world.order(cluster.world.node(2), new ServiceOrder.ResetFailures(ServiceName.parse("s")));
        cluster.pass(5);
        assertThat(failure()).isEmpty();
    }

    @Test
    void tellsWhichReplicaCanTakeOverAndItsLag() {
        cluster = new ServiceWorld(central, REPLICATED.formatted("restart"));
        cluster.world.databases.scores.putAll(Map.of(1, "30", 2, "20", 3, "-1"));
        cluster.pass(30);
        cluster.act(ServiceRequest.RELOCATE, "s", 1);
        Map.of(2, "4096", 3, "much").forEach((node, lag) -> cluster.world.databases.write(cluster.world.node(1),
                NodeAttribute.of(node, "lag-part", false, Optional.of(lag)), _ -> { }));
        cluster.pass(5);
        var name = ServiceName.parse("s");
        assertThat(facts().replicas()).containsExactly(new ServiceFacts.Replica(name, 2, true, 4096),
                new ServiceFacts.Replica(name, 3, false, ServiceFacts.NO_LAG));
    }

    @Test
    void tellsWhatAnAgentHasFound() {
        cluster = new ServiceWorld(central, REPLICATED.formatted("restart"));
        cluster.pass(30);
        cluster.world.databases.write(cluster.world.node(2),
                NodeAttribute.of(2, "findings-part", false, Optional.of("restart=port,ssl nonsense")), _ -> { });
        cluster.pass(5);
        assertThat(facts().findings()).containsExactly(new ServiceFacts.Finding(ServiceName.parse("s"), 2,
                ServiceFacts.Subject.RESTART, List.of("port", "ssl")));
    }

    @Test
    void tellsTheSameWhileTheManagersAgreeAgain() {
        start(REPLICATED.formatted("restart"));
        var world = cluster.world;
        var before = facts();
        assertThat(before.replicas()).hasSize(2);

        world.membership.newEpoch();
        var clients = new ArrayList<Long>();
        for (int ms = 0; ms < 100; ms++) {
            clients.add(world.askForFacts(world.node(1)));
            world.runUntil(world.now().plus(Duration.ofMillis(1)));
        }
        cluster.pass(1);

        assertThat(clients).map(world.factsByClient::get).containsOnly(before);
    }

    @Test
    void tellsWhatAStoppedServiceWaitsFor() {
        cluster = new ServiceWorld(central, PLAIN.formatted("restart") + "<service name='app' depend='service:s'/>");
        cluster.world.exitCodes.put("start script:part", 1);
        cluster.pass(45);
        assertThat(cluster.world.facts(cluster.world.node(1)).waits()).as(cluster::story).containsExactlyInAnyOrder(
                new ServiceFacts.Wait("service:s", ServiceFacts.Reason.RETRY, ""),
                new ServiceFacts.Wait("service:app", ServiceFacts.Reason.DEPENDENCY, "service:s"));
    }
}
