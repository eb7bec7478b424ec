package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.prediction.Fate;
import org.quorate.prediction.Outcome;
import org.quorate.prediction.Plan;
import org.quorate.prediction.model.ServiceModel;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.Sighting;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.attribute.Sightings;
import org.quorate.rgmanager.core.placement.PlacementMemory;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.prediction.ChangePreview;
import org.quorate.rgmanager.prediction.ServicePrediction;

/** Orders, recoveries, primaries, running services and predictions go by the same rules, in both modes. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class StartRuleTest {
    private static final String DOMAINS = """
            <failoverdomains>
              <failoverdomain name="first" ordered="1"><failoverdomainnode name="n1" priority="1"/></failoverdomain>
              <failoverdomain name="one" restricted="1"><failoverdomainnode name="n1"/></failoverdomain>
              <failoverdomain name="pair" restricted="1"><failoverdomainnode name="n1"/><failoverdomainnode name="n2"/>
              </failoverdomain>
            </failoverdomains><check name="gw" program="true"/>""";
    private static final String DB = "<service name='db' instances='all'><db name='pg'/>"
            + "<primary><ip address='10.0.0.1'/></primary></service>";

    private final boolean central;
    private ServiceWorld cluster;

    StartRuleTest(boolean central) {
        this.central = central;
    }

    /** Services are separated by commas. Each is an element, or a name and its attributes. */
    private static String text(String services) {
        return DOMAINS + Stream.of(services.split(", ")).map(one -> one.startsWith("<") ? one
                : one.replaceFirst("(\\w+)(.*)", "<service name='$1'$2><script name='$1'/></service>"))
                .collect(Collectors.joining());
    }

    private void start(String services) {
        cluster = new ServiceWorld(central, text(services));
        cluster.world.databases.scores.putAll(Map.of(1, "30", 2, "20"));
        cluster.pass(5);
        List.of(1, 2, 3).forEach(node -> cluster.check(node, "gw", true));
        cluster.pass(20);
    }

    private void move(String services, int node) {
        Stream.of(services.split(" ")).forEach(service -> cluster.act(RELOCATE, service, node));
        cluster.pass(10);
        cluster.world.calls.clear();
    }

    private void assertNodes(String names, String nodes) {
        assertThat(Stream.of(names.split(" ")).map(name -> "" + cluster.nodeOf(name))).as(cluster::story)
                .containsExactly(nodes.split(" "));
    }

    private void assertNothingStartedOrStopped() {
        assertThat(cluster.world.calls).extracting(call -> call.agent().operation()).doesNotContain("start", "stop");
    }

    private List<ServiceFacts.Breach> breaches() {
        return cluster.world.facts(cluster.world.node(2)).breaches();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # the update, while all run on n1                               | nodes | warnings
            a, b apart='a', c                                               | 1 3 1 | 0
            a, b apart='a' importance='1', c                                | 3 1 1 | 0
            a, b apart='a' domain='one', c                                  | 3 1 1 | 0
            a domain='one', b apart='a' domain='one', c                     | 1 1 1 | 2
            a apart='b c', b apart='c', c                                   | 1 2 3 | 0
            a domain='one', b, c with='b' apart='a'                         | 1 3 3 | 0
            a needs='memory=4G', b needs='memory=4G', c needs='memory=4G'   | 1 1 3 | 0
            a needs='memory=9G', b, c                                       | 1 1 1 | 1
            a, b, c exclusive='1'                                           | 1 1 3 | 0
            """)
    void newRuleMovesRunningServicesOrWarns(String update, String nodes, int warnings) {
        start("a, b, c");
        move("a b c", 1);
        cluster.update(text(update));
        assertThat(cluster.settle(30).result()).isEqualTo(ServiceResult.SUCCESS);
        assertNodes("a b c", nodes);
        assertThat(breaches()).hasSize(warnings);
    }

    @Test
    void rivalsPartAsSoonAsANodeIsFree() {
        start("a domain='one', b, x");
        move("b", 1);
        move("x", 2);
        cluster.update(text("a domain='one', b domain='pair' apart='a x', x"));
        cluster.pass(20);
        assertNothingStartedOrStopped();
        assertThat(cluster.why("b").nodes().getFirst().why()).contains("but apart from service:a");
        move("x", 3);
        assertNodes("a b", "1 2");
    }

    @Test
    void twoConflictsDoNotRaceForOneFreeNode() {
        start("a, b, c, d");
        move("a b", 1);
        move("c d", 2);
        cluster.update(text("a, b, c, d".replaceAll("\\w", "$0 needs='memory=5G'")));
        cluster.pass(20);
        assertNodes("a b c d", "1 1 2 3");
    }

    @Test
    void vmThatCannotMigrateIsRestartedAwayFromItsRival() {
        start("a domain='one', <vm name='v' domain='first'/>");
        cluster.world.migration = 150;
        cluster.update(text("a domain='one' apart='vm:v', <vm name='v' domain='first'/>"));
        cluster.pass(20);
        assertNodes("a vm:v", "1 3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"with='d'", "depend='service:d'", "depend='service:d' depend_mode='soft'"})
    void noOrderStartsAServiceWithoutItsDependency(String rule) {
        start("d domain='first', w domain='first' " + rule);
        cluster.act(DISABLE, "d", 0);
        cluster.world.calls.clear();
        for (int target : List.of(0, 2, 3)) {
            assertThat(cluster.act(RELOCATE, "w", target).result()).isEqualTo(ServiceResult.DEPENDENCY);
        }
        cluster.ask(new RgRequest.Act(ENABLE, ServiceName.parse("w"), 0, true));
        assertNothingStartedOrStopped();
    }

    @ParameterizedTest(name = "{0} to {1}")
    @CsvSource(delimiter = '|', textBlock = """
            a domain='one', b with='a'          | 0 | ORIGINAL_OWNER | with service:a
            a domain='one', b with='a'          | 2 | DEPENDENCY     | with service:a
            a domain='one', b apart='a'         | 1 | DEPENDENCY     | apart from service:a
            a domain='one' exclusive='1', b     | 1 | DEPENDENCY     | which is exclusive
            b domain='pair'                     | 3 | ORIGINAL_OWNER | not in restricted
            b domain='one'                      | 0 | ORIGINAL_OWNER | not in restricted
            """)
    void doomedMoveStopsNothing(String services, int target, ServiceResult result, String why) {
        start(services);
        cluster.world.calls.clear();
        var answer = cluster.act(RELOCATE, "b", target);
        assertThat(answer.result()).isEqualTo(result);
        assertThat(answer.why()).contains(why);
        assertNothingStartedOrStopped();
    }

    @ParameterizedTest(name = "after failures: {0}")
    @ValueSource(booleans = {false, true})
    void movesAndRecoveriesSpreadByLoad(boolean failures) {
        var names = IntStream.range(0, 12).mapToObj(number -> "s" + number).toList();
        start(names.stream().map(name -> name + " recovery='relocate'").collect(Collectors.joining(", ")));
        if (failures) {
            cluster.world.node(1).running.clear();
        }
        List.copyOf(cluster.world.node(1).running.keySet()).forEach(service ->
                cluster.world.ask(cluster.world.node(1), new RgRequest.Act(RELOCATE, service, 0, false)));
        cluster.pass(30);
        assertThat(names.stream().collect(Collectors.groupingBy(cluster::nodeOf, Collectors.counting())))
                .isEqualTo(Map.of(2, 6L, 3, 6L));
    }

    @Test
    void primaryMovesForItsFollowerAndDoesNotFailBack() {
        start(DB + ", f with='db' require='gw'");
        move("db", 1);
        List.of(3, 2, 1).forEach(node -> {
            cluster.check(node, "gw", false);
            cluster.pass(5);
        });
        assertNodes("db f", "1 1");
        assertThat(breaches()).singleElement().matches(breach -> breach.why().contains("requires gw"));
        cluster.check(3, "gw", true);
        cluster.pass(10);
        assertNodes("db f", "3 3");
        cluster.check(1, "gw", true);
        cluster.pass(10);
        assertNodes("db f", "3 3");
        cluster.check(3, "gw", false);
        cluster.pass(10);
        assertNodes("db f", "1 1");
    }

    @Test
    void failoverGoesByScoreAndThenSwitchesOverForTheFollower() {
        start(DB + ", f with='db' require='gw'");
        move("db", 1);
        cluster.check(2, "gw", false);
        cluster.world.databases.calls.clear();
        cluster.world.node(1).staysOff = true;
        cluster.world.crash(cluster.world.node(1));
        cluster.pass(30);
        assertThat(cluster.world.databases.calls).containsSubsequence("n2 promote", "n3 promote");
        assertNodes("db f", "3 3");
    }

    @Test
    void failedSwitchoverForAFollowerIsNotRepeated() {
        start(DB + ", f with='db' require='gw' domain='pair'");
        move("db", 1);
        cluster.world.exitCodes.put("promote db:pg on 2", 1);
        cluster.world.databases.calls.clear();
        cluster.check(1, "gw", false);
        cluster.pass(60);
        assertThat(cluster.world.databases.calls).containsOnlyOnce("n2 promote");
        assertNodes("db f", "1 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"db", DB})
    void predictionStartsFromTheAdministratorsMove(String leader) {
        start(leader + ", w with='db' domain='pair'");
        move("db", 3);
        assertNodes("db w", "3 0");
        var state = ServiceWorld.snapshotIn(cluster.ask(new RgRequest.SnapshotQuery()));
        assertThat(withoutNode3(state)).extracting(Outcome::from).containsExactly("n3", "");

        var forgetful = new ManagerSnapshot(state.managers(), state.silent(), state.victims(), state.locked(),
                state.records(), state.attributes(), state.complete(), PlacementMemory.NONE, false, state.self());
        assertThat(withoutNode3(forgetful)).hasSize(2).allMatch(outcome -> outcome.is(Fate.UNKNOWN));
        assertThat(ChangePreview.of(cluster.world.configuration(), forgetful, Optional.empty(),
                List.of(new Plan.Step(Plan.Action.DISABLE, "w", "")), Map.of()).unknown())
                .startsWith("service:db runs on n3, but on n");
    }

    private List<Outcome> withoutNode3(ManagerSnapshot state) {
        return new ServicePrediction(cluster.world.configuration(), state, Optional.empty(), Map.of())
                .after(new ServiceModel.Loss(List.of("n3"), List.of(), true, false));
    }

    @ParameterizedTest
    @CsvSource({"a, ''", "a@1, instances='all'"})
    void correctedDefinitionEndsTheRetryDelay(String unit, String attributes) {
        start("b");
        String service = "<service name='a' " + attributes + "><script name='%s'/></service>";
        cluster.world.exitCodes.put("start script:typo", 1);
        cluster.update(service.formatted("typo"));
        cluster.pass(90);
        assertNodes(unit, "0");
        cluster.update(service.formatted("right"));
        cluster.pass(3);
        assertThat(cluster.nodeOf(unit)).as(cluster::story).isPositive();
    }

    @Test
    void failsBackToANodeThatReturnsDuringTheWaitForItsFencing() {
        start("a domain='first'");
        var world = cluster.world;
        world.fencingFails = true;
        world.crash(world.node(1));
        cluster.pass(5);
        // The managers learn of the restart and of the new manager in one agreement.
        world.heldUntil.put(2, world.now().plus(Duration.ofSeconds(3)));
        world.node(1).boot();
        cluster.pass(30);
        assertNodes("a", "1");
    }

    @Test
    void recoveryGoesOnIfTheStrayCopyInItsWayVanishes() {
        start("<service name='a' domain='one' recovery='relocate'><ip address='10.0.0.1'/></service>");
        var world = cluster.world;
        var copy = new Sighting(ServiceName.parse("a"), 2, Sighting.Kind.MISPLACED, "service:a/ip:10.0.0.1", 1, 1, "");
        Consumer<NodeAttribute> tellAll = value -> world.nodes().forEach(node -> node.tell(
                new ServicesEvent.Told(node.epoch.number(), 2, new GroupMessage.SetAttribute(-1, value))));
        cluster.startByHand(2, "a", "ip:10.0.0.1");
        tellAll.accept(Sightings.attribute(copy));
        world.calls.clear();
        cluster.stopByHand(1, "a");
        // The second stop is that with which the recovery gives up.
        for (int step = 0; step < 30_000 && world.calls.stream().filter(call -> call.agent().type().equals("ip")
                && call.agent().operation().equals("stop")).count() < 2; step++) {
            world.runUntil(world.now().plus(Duration.ofMillis(1)));
        }
        cluster.stopByHand(2, "a");
        tellAll.accept(Sightings.withdrawal(copy));
        cluster.pass(20);
        assertNodes("a", "1");
    }
}
