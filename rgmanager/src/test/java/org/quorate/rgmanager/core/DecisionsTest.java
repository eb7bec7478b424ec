package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.Decision;
import org.quorate.protocol.rgmanager.Explanation;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.DecisionHistory;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** The recorded reasons for placements: three nodes and their managers on virtual time. */
class DecisionsTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final ServiceName APP = ServiceName.parse("app");
    private static final ServiceName WEB = ServiceName.parse("web");
    private static final ServiceName LATER = ServiceName.parse("later");
    private static final ServiceName BOUND = ServiceName.parse("bound");
    private static final String RM = """
            <failoverdomains>
              <failoverdomain name="d" ordered="1" restricted="1"><failoverdomainnode name="n1" priority="1"/>
                <failoverdomainnode name="n2" priority="2"/></failoverdomain>
              <failoverdomain name="three" restricted="1"><failoverdomainnode name="n3"/></failoverdomain>
            </failoverdomains>
            <service name="app" domain="d" max_restarts="2" restart_expire_time="60"><script name="s"/></service>
            <service name="web" depend="service:later"/>
            <service name="later" autostart="0"/>
            <service name="bound" domain="three"><ip address="10.0.0.9"/></service>""";

    private World world = new World(new Random(11), 3, () -> Fixture.configuration(3, RM));

    private void pass(int seconds) {
        world.runUntil(world.now().plus(Duration.ofSeconds(seconds)));
    }

    private Explanation explain(int node, ServiceName service) {
        long question = world.ask(world.node(node), new RgRequest.ExplainQuery(service));
        return ((RgReply.Explained) world.answers.get(question)).explanation();
    }

    private List<String> lines(int node, ServiceName service) {
        return explain(node, service).decisions().stream().map(Decision::line).toList();
    }

    private RgReply.Ended act(int node, ServiceRequest request, ServiceName service) {
        long question = world.ask(world.node(node), new RgRequest.Act(request, service, 0, false));
        pass(5);
        return (RgReply.Ended) world.answers.get(question);
    }

    @Test
    void anUnknownNameGetsAShortAnswer() {
        String services = IntStream.range(0, 9).mapToObj(i -> "<service name='a:" + i + "'/>")
                .collect(Collectors.joining());
        world = new World(new Random(11), 3, () -> Fixture.configuration(3, services));
        pass(10);
        assertThat(act(1, ServiceRequest.FREEZE, ServiceName.parse("a:1")).why())
                .endsWith("has no a:1; write service:a:1, because the name contains a colon");
        assertThat(act(1, ServiceRequest.FREEZE, WEB).why()).endsWith("service:a:3 and 5 more (see clustat)");
    }

    @Test
    void aFailoverIsExplainedOnAllNodesAlsoByTheOneThatFailed() {
        pass(10);
        assertThat(lines(2, APP).getLast()).matches("start on n1: it has not run yet; n1 best"
                + " \\(priority 1 in failover domain d, the first that is online\\), n2 better \\(priority 2 in"
                + " failover domain d, n1 has 1\\), n3 illegal \\(not in restricted failover domain d \\(n1, n2\\)\\)");
        world.crash(world.node(1));
        for (int i = 0; i < 100 && !lines(3, APP).getLast().startsWith("start on n2"); i++) {
            world.runUntil(world.now().plus(Duration.ofMillis(100)));
        }
        var on3 = lines(3, APP);
        assertThat(on3.getLast()).startsWith("start on n2: members changed, it ran on n1; n1 illegal (it")
                .contains("n2 best (priority 2 in failover domain d, the first that is online)");
        pass(20);
        assertThat(lines(3, APP)).hasSizeGreaterThan(on3.size()).anyMatch(l -> l.equals(
                "stop on n2: n1 can take it now and is preferred"));
        assertThat(lines(1, APP)).isEqualTo(lines(2, APP)).isEqualTo(lines(3, APP));
        assertThat(lines(1, APP).getLast()).startsWith("start on n1: n1 can take it now and is preferred; ");
    }

    @Test
    void onlyTheLatestOwnerReportsResourceStates() {
        String path = "service:app/script:s";
        pass(10);
        assertThat(explain(1, APP).resources()).containsExactly(new Explanation.Resource(path, "started", "none", ""));
        assertThat(explain(2, APP).resources()).isEmpty();
        act(2, ServiceRequest.DISABLE, APP);
        assertThat(explain(1, APP).resources()).containsExactly(new Explanation.Resource(path, "stopped", "none", ""));
    }

    @Test
    void explainsTheWaitForFencing() {
        pass(10);
        world.node(1).wantsReboot = false;
        world.crash(world.node(1));
        pass(3);
        assertThat(lines(2, APP)).anyMatch(l -> l.equals("postpone the start on n2: n1, where service:app ran, failed"
                + " and is not fenced yet; it has no fence device, so make sure that it is off and run"
                + " fence_ack_manual n1"));
    }

    @Test
    void recoveryTellsThePolicyAndHowOftenItWasUsed() {
        pass(10);
        world.agentFailures = 1;
        int before = world.story.size();
        pass(9);
        assertThat(world.story.subList(before, world.story.size()))
                .anyMatch(l -> l.contains("[2] #68: Failed to start service:app"))
                .noneMatch(l -> l.contains("service:app is now running on member 2"));
        world.agentFailures = 0;
        pass(10);
        assertThat(lines(3, APP)).anyMatch(l -> l.equals("stop on n1 to recover: its check failed: status on script"
                + " \"s\" returned 1 (generic error)"));
        assertThat(lines(3, APP)).anyMatch(l -> l.startsWith("start on n1: recovery policy restart, 1 of 2 restarts"
                + " within 60 s; its check failed: status on script \"s\" returned 1 (generic error); n1 best"));
        assertThat(lines(3, APP)).anyMatch(l -> l.contains("it did not start on n1 (start on service \"app\" returned 1"
                + " (generic error))"));
    }

    @Test
    void recordsADisableByPolicyOnce() {
        world = new World(new Random(11), 3, () -> Fixture.configuration(3, """
                <service name="app" recovery="disable"><script name="s"/></service>"""));
        pass(10);
        world.agentFailures = 1;
        pass(9);
        assertThat(lines(3, APP)).last().isEqualTo("disable: recovery policy disable; its check failed: status on"
                + " script \"s\" returned 1 (generic error)");
        assertThat(lines(3, APP).stream().filter(l -> l.startsWith("disable: "))).hasSize(1);
    }

    @Test
    void explainsWhyAServiceIsNotStarted() {
        pass(10);
        assertThat(lines(1, LATER)).containsExactly("disable: it was never started, and autostart is off");
        assertThat(lines(1, WEB)).containsExactly("not started: service:web depends on"
                + " service:later, which is disabled; clusvcadm -e service:later first");
        world.fencingIsAlwaysTold = true;
        world.node(3).staysOff = true;
        world.crash(world.node(3));
        pass(1);
        assertThat(lines(2, BOUND)).anyMatch(line -> line.startsWith("not started: n1 illegal (not in"
                + " restricted failover domain three (n3)), n2 illegal (not in restricted failover domain three (n3)),"
                + " n3 illegal (it "));
    }

    @Test
    void refusalsAreDecisionsToo() {
        pass(10);
        assertThat(act(3, ServiceRequest.ENABLE, WEB).why()).startsWith("service:web depends on service:later");
        assertThat(act(3, ServiceRequest.ENABLE, WEB).result().code()).isEqualTo(-7);
        assertThat(lines(1, WEB).getLast()).isEqualTo("refused: enable: Operation violates dependency rule: service:web"
                + " depends on service:later, which is disabled; clusvcadm -e service:later first");
        assertThat(lines(1, WEB)).hasSize(2);
        assertThat(lines(1, WEB)).isEqualTo(lines(2, WEB));
        var unknown = act(3, ServiceRequest.ENABLE, ServiceName.parse("nosuch"));
        assertThat(unknown.why()).isEqualTo("cluster.conf version 1 has no service:nosuch; it has service:app,"
                + " service:bound, service:later, service:web");
    }

    @Test
    void administratorsAreNamedAsTheCause() {
        pass(10);
        act(3, ServiceRequest.DISABLE, APP);
        assertThat(lines(2, APP).getLast()).isEqualTo("disable: disable asked for by clusvcadm or quorate on n3");
        act(3, ServiceRequest.ENABLE, LATER);
        assertThat(lines(2, LATER).getLast()).startsWith("start on n3: enable asked for by clusvcadm or quorate on n3;"
                + " n1 best (no"
                + " failover domain)");
        assertThat(lines(2, WEB).getLast()).startsWith("start on n").contains(
                ": its dependency service:later is running; ");
        act(1, ServiceRequest.FREEZE, LATER);
        assertThat(lines(2, LATER).getLast()).isEqualTo("freeze: freeze asked for by clusvcadm or quorate on n1");
        assertThat(act(2, ServiceRequest.RELOCATE, LATER).why()).isEqualTo(
                "service:later is frozen; clusvcadm -U service:later unfreezes it");
    }

    @Test
    void theExplanationHasThePolicyAndEachNode() {
        pass(10);
        var app = explain(2, APP);
        assertThat(app.ready()).isTrue();
        assertThat(app.record().is(ServiceState.STARTED)).isTrue();
        assertThat(app.policy()).isEqualTo(new Explanation.Policy("d", true, true, true, false, "restart", 2, 60, 0,
                true, false, "", "", "hard", false));
        assertThat(app.nodes()).extracting(Explanation.Node::score).containsExactly("best", "better", "illegal");
        assertThat(explain(2, WEB).policy().depend()).isEqualTo("service:later");
        assertThat(explain(2, WEB).policy().dependState()).isEqualTo("disabled");
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void keepsAtMostTenDecisionsInOrder(int seed) {
        var random = new Random(FIRST_SEED + seed);
        world.agentFailures = 0.2;
        for (int round = 0; round < 20; round++) {
            var node = world.node(1 + random.nextInt(3));
            switch (random.nextInt(4)) {
                case 0 -> world.crash(node);
                case 1 -> world.crashManager(node);
                default -> { /* its services fail by themselves */ }
            }
            pass(1 + random.nextInt(8));
            node.tell(new ServicesEvent.CheckDue(APP));
            world.nodes().stream().filter(n -> n.manager.isEmpty() && n.up).forEach(world::startManager);
        }
        pass(180);
        for (var service : List.of(APP, WEB, LATER, BOUND)) {
            var decisions = explain(1, service).decisions();
            assertThat(decisions).hasSizeLessThanOrEqualTo(DecisionHistory.KEPT).isSorted().doesNotHaveDuplicates();
            assertThat(decisions).isNotEmpty().allMatch(d -> !d.what().isEmpty() && !d.why().isEmpty());
        }
        assertThat(Stream.of(APP, BOUND).mapToInt(s -> explain(1, s).decisions().size()).max())
                .hasValue(DecisionHistory.KEPT);
    }
}
