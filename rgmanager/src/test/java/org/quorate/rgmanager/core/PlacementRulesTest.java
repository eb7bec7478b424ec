package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** Each rule between services, in both modes of processing. The domain "first" prefers n1, then n2. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class PlacementRulesTest {
    private static final String DOMAINS = """
            <failoverdomains>
              <failoverdomain name="first" ordered="1"><failoverdomainnode name="n1" priority="1"/>
                <failoverdomainnode name="n2" priority="2"/><failoverdomainnode name="n3" priority="3"/>
              </failoverdomain>
              <failoverdomain name="two" restricted="1"><failoverdomainnode name="n2"/></failoverdomain>
            </failoverdomains><check name="gateway" program="true"/>""";

    private final boolean central;
    private ServiceWorld cluster;

    PlacementRulesTest(boolean central) {
        this.central = central;
    }

    /** Each service is given as its name, and then its attributes. */
    private static String services(String... services) {
        return DOMAINS + Stream.of(services).map(one -> "<service name='" + one.charAt(0) + "'" + one.substring(1)
                + "><script name='" + one.charAt(0) + "'/></service>").collect(Collectors.joining());
    }

    /** The services come with an update, so that all nodes are there when they are placed. */
    private void start(String... services) {
        cluster = new ServiceWorld(central, services());
        cluster.pass(10);
        cluster.update(services(services));
        cluster.pass(30);
    }

    private List<Integer> nodesOf(String services) {
        return Stream.of(services.split(" ")).map(cluster::nodeOf).toList();
    }

    private void assertNodes(String services, Integer... nodes) {
        assertThat(nodesOf(services)).as(cluster::story).containsExactly(nodes);
    }

    @Test
    void followerGoesWhereverItsLeaderGoes() {
        start("a", "b with='a' domain='first'");
        for (int node : List.of(2, 3)) {
            cluster.act(RELOCATE, "a", node);
            cluster.pass(10);
            assertNodes("a b", node, node);
        }
        assertThat(cluster.why("b").nodes().getFirst().why()).isEqualTo("with service:a, which runs on n3");
        cluster.act(RELOCATE, "b", 1);
        cluster.pass(10);
        assertNodes("a b", 3, 3);

        cluster.world.crash(cluster.world.node(3));
        cluster.pass(40);

        assertThat(cluster.nodeOf("b")).as(cluster::story).isPositive().isEqualTo(cluster.nodeOf("a"));
    }

    @Test
    void leaderPrefersANodeThatItsFollowersMayUse() {
        start("a domain='first'", "b with='a'", "c with='b' domain='two'");

        assertNodes("a b c", 2, 2, 2);
    }

    @Test
    void apartHoldsBothWaysAndEvictsNothing() {
        start("a domain='first' apart='b c d'", "b domain='first' apart='c d'", "c domain='first' apart='d'",
                "d domain='first'");
        assertThat(nodesOf("a b c d")).as(cluster::story).containsExactlyInAnyOrder(0, 1, 2, 3);
        var names = List.of("a", "b", "c", "d");
        var before = nodesOf("a b c d");
        String left = names.get(before.indexOf(0));
        assertThat(cluster.why(left).nodes()).allMatch(node -> node.why().startsWith("apart from service:"));

        cluster.act(DISABLE, names.get(before.indexOf(2)), 0);
        cluster.pass(10);

        assertNodes(left, 2);
    }

    @Test
    void softApartSharesANodeOnlyUntilAnotherJoins() {
        start("a domain='first'", "b domain='first' apart='a' apart_mode='soft'");
        assertThat(nodesOf("a b")).as(cluster::story).containsExactlyInAnyOrder(1, 2);
        for (int node : List.of(3, 2)) {
            cluster.world.node(node).tell(new ServicesEvent.EndAsked());
            cluster.pass(10);
        }
        assertNodes("a b", 1, 1);

        cluster.world.startManager(cluster.world.node(3));
        cluster.pass(20);

        assertNodes("a b", 1, 3);
    }

    @Test
    void needsFillANodeAndWaitForRoom() {
        start("a domain='two' needs='memory=5G'");
        cluster.update(services("a domain='two' needs='memory=5G'", "b domain='two' needs='memory=4096M'",
                "c domain='two' needs='memory=3G'"));
        cluster.pass(20);
        assertNodes("a b c", 2, 0, 2);
        assertThat(cluster.why("b").nodes().get(1).why()).isEqualTo("needs memory=4G, and n2 has 0 of 8G left");

        cluster.act(DISABLE, "a", 0);
        cluster.pass(10);

        assertNodes("a b c", 0, 2, 2);
    }

    @Test
    void requireMovesOnlyToANodeThatPasses() {
        start("a domain='first' require='gateway'");
        assertNodes("a", 0);
        cluster.check(2, "gateway", true);
        cluster.pass(10);
        assertNodes("a", 2);

        cluster.check(2, "gateway", false);
        cluster.pass(30);
        assertNodes("a", 2);
        cluster.world.node(2).running.clear();
        cluster.pass(30);
        assertNodes("a", 2);

        cluster.check(3, "gateway", true);
        cluster.pass(10);
        assertNodes("a", 3);
        assertThat(cluster.why("a").nodes().get(1).why()).isEqualTo("requires gateway, which fails on n2");
    }

    @Test
    void followerOfInstancesLeavesANodeBeforeItsInstanceStops() {
        start("p instances='all'", "f with='p' domain='first'", "q instances='all' depend='service:p'");
        cluster.act(RELOCATE, "f", 1);
        assertNodes("f p@1 p@2 q@1", 1, 1, 2, 1);
        cluster.world.durations.put("stop script:f", Duration.ofSeconds(20));
        cluster.world.exitCodes.put("status script:p on 1", 1);
        cluster.world.exitCodes.put("start script:p on 1", AgentExit.NOT_INSTALLED);
        cluster.pass(15);
        assertNodes("f p@1", 1, 1);
        cluster.pass(30);
        assertNodes("f p@1 q@1 q@2", 2, 0, 0, 2);

        cluster.act(DISABLE, "p", 0);
        cluster.pass(10);

        assertNodes("f p@2 p@3 q@2", 0, 0, 0, 0);
    }

    @Test
    void newRuleIsPreviewedAndThenMovesTheService() {
        start("a domain='two'", "b domain='first'");
        String next = services("a domain='two'", "b domain='first' with='a'");
        assertThat(cluster.preview(Fixture.configuration(9, 3, next)).getLast().why())
                .isEqualTo("n1: with service:a, which runs on n2; it moves to n2");

        cluster.update(next);
        cluster.pass(10);

        assertNodes("a b", 2, 2);
    }
}
