package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.api.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.api.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.api.rgmanager.ServiceRequest.FREEZE;
import static org.quorate.api.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.api.rgmanager.ServiceRequest.RESTART;
import static org.quorate.api.rgmanager.ServiceResult.FAILURE;
import static org.quorate.api.rgmanager.ServiceResult.FROZEN;
import static org.quorate.api.rgmanager.ServiceResult.INVALID;
import static org.quorate.api.rgmanager.ServiceResult.NO_NODE;
import static org.quorate.api.rgmanager.ServiceResult.NO_SERVICE;
import static org.quorate.api.rgmanager.ServiceResult.SUCCESS;
import static org.quorate.api.rgmanager.ServiceResult.TRY_AGAIN;
import static org.quorate.api.rgmanager.ServiceResult.WARNING;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.api.rgmanager.RgReply;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceOrder;
import org.quorate.api.rgmanager.ServiceOrder.Ban;
import org.quorate.api.rgmanager.ServiceOrder.LiftBan;
import org.quorate.api.rgmanager.ServiceOrder.ResetFailures;
import org.quorate.api.rgmanager.ServiceOrder.RestartResource;
import org.quorate.api.rgmanager.ServiceOrder.SetManaged;
import org.quorate.api.rgmanager.ServiceResult;
import org.quorate.api.rgmanager.ServiceState;

/** The orders that RHCS does not have, in both modes of processing. The domain "first" prefers n1, then n2. */
@ParameterizedClass(name = "central {0}")
@ValueSource(booleans = {false, true})
class EverydayOrdersTest {
    private static final ServiceName WEB = ServiceName.parse("web");
    private static final ServiceName DB = ServiceName.parse("db");
    private static final String DOMAINS = """
            <failoverdomains><failoverdomain name="first" ordered="1"><failoverdomainnode name="n1" priority="1"/>
              <failoverdomainnode name="n2" priority="2"/><failoverdomainnode name="n3" priority="3"/>
            </failoverdomain></failoverdomains>""";
    private static final String PLAIN = """
            <service name="web" domain="first" max_restarts="2" restart_expire_time="3600"><ip address="10.0.0.2"/>
              <script name="app"><script name="helper"/></script></service>""";
    private static final String FOLLOWER = "<service name='vip' with='web'><script name='vip'/></service>";
    private static final String REPLICATED = """
            <service name="db" instances="all"><db name="pg"/><primary><ip address="10.0.0.1"/></primary></service>""";

    private final boolean central;
    private ServiceWorld cluster;
    private World world;
    private String services;

    EverydayOrdersTest(boolean central) {
        this.central = central;
    }

    private void start(long seed, String text) {
        services = DOMAINS + text;
        cluster = new ServiceWorld(seed, 3, "keep_orders='1' central_processing='" + (central ? 1 : 0) + "'", services);
        world = cluster.world;
        world.databases.scores.putAll(Map.of(1, "30", 2, "20"));
        cluster.pass(30);
        if (text.contains(REPLICATED)) {
            cluster.act(RELOCATE, "db", 1);
        }
        assertSettles();
        world.calls.clear();
    }

    private void start(String text) {
        start(4, text);
    }

    private void give(ServiceOrder order) {
        var answer = cluster.order(order);
        assertThat(answer.result() + answer.why()).as(cluster::story).isEqualTo("SUCCESS");
    }

    private void assertRefused(ServiceOrder order, ServiceResult result, String why) {
        var answer = cluster.order(order);
        assertThat(answer.why()).contains(why);
        assertThat(answer.result()).isEqualTo(result);
    }

    private void assertSettles() {
        var answer = cluster.settle(60);
        assertThat(answer.result()).as(() -> answer.why() + "\n" + cluster.story()).isEqualTo(SUCCESS);
    }

    private void assertSettlesOn(String service, int node) {
        assertSettles();
        assertThat(cluster.nodeOf(service)).as(cluster::story).isEqualTo(node);
    }

    private List<String> changes() {
        return world.calls.stream().map(call -> call.agent().operation() + " " + call.agent().name())
                .filter(call -> !call.startsWith("status")).toList();
    }

    /** The process of a resource of web ends by itself. */
    private void kill(String resource) {
        world.nodes().forEach(node -> node.running.getOrDefault(WEB, new TreeSet<>())
                .removeIf(path -> path.endsWith(resource)));
    }

    private void cutAllPower(int seconds) {
        world.nodes().forEach(node -> {
            node.staysOff = true;
            world.crash(node);
        });
        cluster.pass(seconds);
        world.nodes().forEach(Node::boot);
        cluster.pass(30);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void nothingHappensAfterTheClusterHasSettled(long seed) {
        start(seed, PLAIN + FOLLOWER + REPLICATED);
        world.durations.put("start script:vip", Duration.ofSeconds(2));

        for (int[] maintained : List.of(new int[] {1}, new int[] {})) {
            cluster.update(services, maintained);
            assertSettlesOn("vip", 1 + maintained.length);
            world.calls.clear();
            assertThat(cluster.status().services()).allMatch(record -> record.is(ServiceState.STARTED));
            cluster.pass(30);
            assertThat(changes()).as(cluster::story).isEmpty();
        }
    }

    @Test
    void settlesOnlyAfterARollingRestart() {
        start(REPLICATED);

        cluster.update(services.replace("name=\"pg\"", "name='pg' port='2'"));

        assertSettles();
        assertThat(changes()).contains("stop 10.0.0.1");
        world.calls.clear();
        cluster.pass(60);
        assertThat(changes()).isEmpty();
    }

    @Test
    void failingStartsKeepItFromSettlingUntilTheServiceIsDisabled() {
        start(PLAIN);
        world.exitCodes.put("start script:app", 1);
        cluster.act(RESTART, "web", 0);

        assertThat(cluster.settle(3)).returns(TRY_AGAIN, RgReply.Ended::result).extracting(RgReply.Ended::why)
                .asString().startsWith("service:web is stopped, and waits for the next attempt");
        cluster.act(DISABLE, "web", 0);
        assertSettles();
    }

    @Test
    void settlesWithAWarningIfAServiceCannotLeaveItsNode() {
        start(PLAIN);
        cluster.act(FREEZE, "web", 0);
        cluster.update(services, 1);

        assertThat(cluster.settle(10)).isEqualTo(new RgReply.Ended(WARNING, 0,
                "service:web is started on n1, and waits for clusvcadm -U service:web, since it is frozen"));
    }

    @Test
    void doesNotSettleBeforeAVictimIsFenced() {
        start(PLAIN);
        world.fencingFails = true;
        world.crash(world.node(2));
        cluster.pass(1);

        assertThat(cluster.settle(1).why()).isEqualTo("n2 failed and is not fenced yet");
    }

    @Test
    void banMovesAServiceAwayUntilItIsLifted() {
        start(PLAIN);

        give(new Ban(WEB, 1, 0));
        assertSettlesOn("web", 2);
        assertThat(cluster.why("web").nodes().getFirst().why())
                .isEqualTo("banned; clusvcadm --unban service:web -m n1 lifts that");
        world.calls.clear();
        assertThat(cluster.act(RELOCATE, "web", 1).why()).startsWith("n1: banned");
        assertThat(changes()).isEmpty();

        give(new LiftBan(WEB, 1));
        assertSettlesOn("web", 1);
    }

    @Test
    void banMovesAServiceWithoutPreferencesAndStopsItOnTheLastNode() {
        start("<service name='web'><script name='app'/></service>");
        give(new Ban(WEB, cluster.nodeOf("web"), 0));
        assertSettles();
        give(new Ban(WEB, cluster.nodeOf("web"), 0));
        assertSettles();

        assertThat(cluster.order(new Ban(WEB, cluster.nodeOf("web"), 0)).why()).startsWith("no member may run");
        assertSettlesOn("web", 0);
        give(new LiftBan(WEB, 0));
        assertSettles();
        assertThat(cluster.nodeOf("web")).isNotZero();
    }

    @Test
    void enableOnABannedNodeStartsElsewhere() {
        start(PLAIN);
        cluster.act(DISABLE, "web", 0);
        give(new Ban(WEB, 3, 0));

        assertThat(cluster.act(ENABLE, "web", 3).why()).startsWith("n3: banned");
        assertThat(cluster.act(ENABLE, "web", 0).owner()).isEqualTo(1);
    }

    @Test
    void banEndsByItselfAndLeavesNoValue() {
        start(PLAIN);
        give(new Ban(WEB, 1, 20));
        give(new Ban(WEB, 1, 60));
        cluster.pass(50);
        assertSettlesOn("web", 2);

        cluster.pass(12);

        assertSettlesOn("web", 1);
        assertThat(world.node(1).attributes.values()).noneMatch(value -> value.name().contains("ban"));
    }

    @Test
    void bansOutlastAPowerCutUnlessTheyEndMeanwhile() {
        start(PLAIN);
        give(new Ban(WEB, 1, 0));
        give(new Ban(WEB, 2, 60));

        cutAllPower(100);

        assertSettlesOn("web", 2);
    }

    @Test
    void banOfAFollowerMovesItsLeader() {
        start(PLAIN + FOLLOWER);

        give(new Ban(ServiceName.parse("vip"), 1, 0));

        assertSettlesOn("web", 2);
        assertSettlesOn("vip", 2);
    }

    @Test
    void banTakesThePrimaryAndTheInstanceOffANode() {
        start(REPLICATED);

        give(new Ban(DB, 1, 0));
        assertSettlesOn("db", 2);
        assertThat(world.databases.running()).containsExactly(2, 3);

        give(new LiftBan(DB, 1));
        assertSettles();
        assertThat(world.databases.running()).containsExactly(1, 2, 3);
    }

    @Test
    void ordersGoWithTheirService() {
        start(PLAIN);
        give(new Ban(WEB, 1, 0));
        give(new SetManaged(WEB, "app", false));
        assertSettles();

        cluster.update(DOMAINS);
        assertSettles();
        cluster.update(services);

        assertSettlesOn("web", 1);
        assertThat(cluster.why("web").waitsFor()).isEmpty();
    }

    @Test
    void resetForgetsRestartsWithoutAnOutage() {
        start(PLAIN);
        for (int round = 0; round < 2; round++) {
            for (int failure = 0; failure < 2; failure++) {
                kill("app");
                cluster.pass(20);
            }
            assertSettlesOn("web", 1);
            world.calls.clear();

            give(new ResetFailures(WEB));

            assertThat(changes()).isEmpty();
            assertThat(cluster.why("web").policy().restarts()).isZero();
            assertThat(cluster.why("web").record().restarts()).isZero();
        }
    }

    @Test
    void resetForgetsTheRestartsOfASubtree() {
        start(PLAIN.replace("name=\"app\"",
                "name='app' __independent_subtree='1' __max_restarts='1' __restart_expire_time='3600'"));

        for (int round = 0; round < 2; round++) {
            kill("app");
            cluster.pass(20);
            give(new ResetFailures(WEB));
        }

        assertThat(changes()).containsSubsequence("start app", "start app").doesNotContain("stop 10.0.0.2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "instances='all'"})
    void resetEndsThePauseAfterFailedStarts(String attribute) {
        start("<service name='web' " + attribute + "><script name='app'/></service>");
        world.exitCodes.put("start script:app", 1);
        kill("app");
        cluster.act(RESTART, "web", 0);
        cluster.pass(200);
        world.exitCodes.clear();
        assertThat(cluster.settle(1).why()).contains("the next attempt");

        give(new ResetFailures(WEB));

        assertThat(cluster.settle(2).result()).as(cluster::story).isEqualTo(SUCCESS);
        assertThat(cluster.status().services()).allMatch(record -> record.is(ServiceState.STARTED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"app", "script:app", "service:web/script:app"})
    void restartsOneResourceWithWhatIsNestedInIt(String name) {
        start(PLAIN + FOLLOWER);

        give(new RestartResource(WEB, name));

        assertSettles();
        assertThat(changes()).containsExactly("stop helper", "stop app", "start app", "start helper");
    }

    @Test
    void restartsAResourceOfThePrimaryButNoInstance() {
        start(REPLICATED);

        give(new RestartResource(DB, "10.0.0.1"));

        assertThat(changes()).containsExactly("stop 10.0.0.1", "start 10.0.0.1");
        assertRefused(new RestartResource(DB, "pg"), INVALID, "has no resource pg in <primary>");
    }

    @Test
    void failedStopOfAResourceLeavesTheServiceWhole() {
        start(PLAIN);
        world.exitCodes.put("stop script:app", 1);

        assertRefused(new RestartResource(WEB, "app"), FAILURE, "could not be stopped");

        cluster.pass(30);
        assertThat(changes()).containsExactly("stop helper", "stop app", "start app", "start helper");
    }

    @Test
    void failedStartOfAResourceIsRecovered() {
        start(PLAIN);
        world.exitCodes.put("start script:app on 1", 1);

        assertRefused(new RestartResource(WEB, "app"), FAILURE, "did not start again");

        assertSettlesOn("web", 2);
    }

    @Test
    void unmanagedResourceIsNeitherCheckedNorRepaired() {
        start(PLAIN);
        give(new SetManaged(WEB, "app", false));
        kill("app");
        kill("helper");
        world.crashManager(world.node(1));
        world.calls.clear();
        world.startManager(world.node(1));
        cluster.pass(60);

        assertThat(world.calls).extracting(call -> call.agent().name()).containsOnly("10.0.0.2");
        assertThat(cluster.why("web").waitsFor()).endsWith("unmanaged: service:web/script:app");
        assertRefused(new RestartResource(WEB, "helper"), INVALID, "script:helper is unmanaged");

        give(new SetManaged(WEB, "app", true));
        cluster.pass(20);
        assertThat(changes()).contains("start app");
    }

    @Test
    void checkThatRunsWhenTheOrderComesDoesNotCount() {
        start(PLAIN);
        world.durations.put("status script:app", Duration.ofSeconds(60));
        cluster.pass(20);

        give(new SetManaged(WEB, "app", false));
        kill("app");
        cluster.pass(90);

        assertThat(changes()).isEmpty();
    }

    @Test
    void unmanagedResourceMovesWithItsServiceButNotForAPreference() {
        start(PLAIN);
        give(new SetManaged(WEB, "app", false));

        give(new Ban(WEB, 1, 0));
        assertSettlesOn("web", 2);
        assertThat(changes()).containsSubsequence("stop app", "start app");
        give(new LiftBan(WEB, 1));
        assertSettlesOn("web", 2);

        give(new SetManaged(WEB, "app", true));
        assertSettlesOn("web", 1);
    }

    @Test
    void refusesWhatCannotBeDone() {
        start(PLAIN.replace("helper", "10.0.0.2"));

        assertRefused(new ResetFailures(DB), NO_SERVICE, "has no service:db");
        assertRefused(new RestartResource(DB, "pg"), NO_SERVICE, "has no service:db");
        assertRefused(new Ban(WEB, 9, 0), NO_NODE, "has no node 9");
        assertRefused(new Ban(WEB, 0, 0), NO_NODE, "needs a node");
        assertRefused(new Ban(WEB, 1, Long.MAX_VALUE), INVALID, "at most ten years");
        assertRefused(new SetManaged(WEB, "web", false), INVALID, "it has ip:10.0.0.2, script:app, script:10.0.0.2");
        assertRefused(new RestartResource(WEB, "10.0.0.2"), INVALID, "ambiguous; write service:web/ip:10.0.0.2 or");
        cluster.act(FREEZE, "web", 0);
        assertRefused(new RestartResource(WEB, "app"), FROZEN, "is frozen");
        assertThat(changes()).isEmpty();
    }

    @Test
    void refusesAllOrdersWhileAFormerReleaseIsAMember() {
        start(PLAIN);
        world.former.add(2);
        world.membership.newEpoch();
        cluster.pass(2);

        List.of(new Ban(WEB, 1, 0), new LiftBan(WEB, 1), new ResetFailures(WEB), new RestartResource(WEB, "app"),
                new SetManaged(WEB, "app", false), new ServiceOrder.CheckSettled(0))
                .forEach(order -> assertRefused(order, INVALID, "rgmanager on n2 is of release 0.3.0"));

        world.former.clear();
        world.membership.newEpoch();
        cluster.pass(10);
        assertThat(changes()).isEmpty();
    }

    @Test
    void orderIsAnsweredWhenQuorumIsLost() {
        start(PLAIN);
        world.durations.put("stop script:app", Duration.ofSeconds(30));
        long client = world.order(world.node(3), new RestartResource(WEB, "app"));
        cluster.pass(1);

        world.cutOff(world.node(3));

        assertThat(((RgReply.Ended) cluster.answerTo(client)).result()).isEqualTo(ServiceResult.NO_QUORUM);
    }

    /** The world fails as soon as anything starts while it runs on another node. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void randomOrdersAndFaultsLeaveOneOwnerAndTheLastBan(long seed) {
        start(seed, PLAIN + FOLLOWER);
        var chance = new Random(seed);
        world.agentFailures = 0.03;
        for (int step = 0; step < 60; step++) {
            var node = world.node(1 + chance.nextInt(3));
            int other = 1 + chance.nextInt(3);
            var orders = List.of(new Ban(WEB, other, chance.nextInt(5)), new LiftBan(WEB, other),
                    new ResetFailures(WEB), new RestartResource(WEB, "app"),
                    new SetManaged(WEB, "app", chance.nextBoolean()));
            world.order(node, orders.get(chance.nextInt(orders.size())));
            world.runUntil(world.now().plus(Duration.ofMillis(chance.nextInt(chance.nextBoolean() ? 10 : 3000))));
            switch (chance.nextInt(15)) {
                case 0 -> world.crash(world.node(other));
                case 1 -> world.crashManager(world.node(other));
                default -> world.startManager(world.node(other));
            }
        }
        world.agentFailures = 0;
        world.nodes().forEach(world::startManager);
        cluster.pass(90);

        List.of(new LiftBan(WEB, 0), new Ban(WEB, 1, 0), new Ban(WEB, 2, 0), new ResetFailures(WEB))
                .forEach(this::give);

        assertSettlesOn("web", 3);
    }
}
