package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.FREEZE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.protocol.rgmanager.ServiceRequest.UNFREEZE;
import static org.quorate.protocol.rgmanager.ServiceResult.SUCCESS;
import static org.quorate.protocol.rgmanager.ServiceResult.WARNING;
import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceOrder.HandsOff;
import org.quorate.protocol.rgmanager.ServiceOrder.HandsOn;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.wording.Wording;

/** The order "hands off", in both modes of processing. The world's agents fail a test that starts anything twice. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class HandsOffTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final String DOMAINS = """
            <failoverdomains><failoverdomain name="first" ordered="1"><failoverdomainnode name="n1" priority="1"/>
              <failoverdomainnode name="n2" priority="2"/><failoverdomainnode name="n3" priority="3"/>
            </failoverdomain><failoverdomain name="two" restricted="1"><failoverdomainnode name="n2"/>
            </failoverdomain></failoverdomains>""";
    private static final String WEB = """
            <service name="web" domain="first"><ip address="10.0.0.2"/><script name="web"/></service>
            <service name="shop" domain="two" depend="service:web"><script name="shop"/></service>""";
    private static final String DB = """
            <service name="db" instances="all"><db name="pg"/><primary><ip address="10.0.0.1"/></primary></service>""";

    private final boolean central;
    private ServiceWorld cluster;
    private World world;

    HandsOffTest(boolean central) {
        this.central = central;
    }

    private void start(long seed, String services) {
        cluster = new ServiceWorld(seed, 3, central, DOMAINS + services);
        world = cluster.world;
        world.databases.scores.putAll(Map.of(1, "30", 2, "20"));
        cluster.pass(40);
        assertSettles(SUCCESS);
        world.calls.clear();
    }

    private void give(ServiceOrder order, ServiceResult settled) {
        assertThat(cluster.order(order).result()).as(cluster::story).isEqualTo(SUCCESS);
        assertSettles(settled);
    }

    private void assertSettles(ServiceResult result) {
        var answer = cluster.settle(120);
        assertThat(answer.result()).as(() -> answer.why() + "\n" + cluster.story()).isEqualTo(result);
    }

    private void stopDaemons(int... nodes) {
        for (int node : nodes) {
            world.node(node).stopDaemons();
            assertThat(world.node(node).up).as(cluster::story).isFalse();
        }
        cluster.pass(90);
    }

    private void startDaemons(int... nodes) {
        IntStream.of(nodes).forEach(node -> world.node(node).startDaemons());
        cluster.pass(90);
    }

    private void assertNothingWasDisturbed() {
        assertThat(world.calls.stream().map(call -> call.agent().operation() + " " + call.agent().name())
                .filter(call -> !call.startsWith("status") && !call.startsWith("monitor"))).as(cluster::story)
                .isEmpty();
    }

    private ServiceRecord record(String service) {
        return cluster.why(service).record();
    }

    @Test
    void daemonsOfOneNodeRestartUnderItsServices() {
        start(4, WEB + DB);
        give(new HandsOff(1), SUCCESS);

        stopDaemons(1);
        assertThat(record("web")).matches(web -> web.is(STARTED) && web.owner() == 1 && web.frozen());
        assertThat(cluster.why("web").waitsFor()).contains("clusvcadm --hands-on -m n1");
        startDaemons(1);
        give(new HandsOn(1, false), SUCCESS);
        cluster.pass(60);

        assertNothingWasDisturbed();
        assertThat(record("web").frozen()).isFalse();
        assertThat(world.holder(ServiceName.parse("web"))).isEqualTo(1);
        world.crash(world.node(1));
        world.node(1).staysOff = true;
        cluster.pass(30);
        assertThat(cluster.nodeOf("web")).as(cluster::story).isEqualTo(2);
    }

    @ParameterizedTest(name = "{0} and {1} return first")
    @CsvSource({"1, 2, 3", "2, 3, 1", "3, 1, 2"})
    void daemonsOfAllNodesRestartUnderTheServices(int first, int second, int last) {
        start(4, WEB + DB + "<service name='old'><script name='old'/></service>");
        cluster.act(DISABLE, "old", 0);
        world.calls.clear();
        give(new HandsOff(0), SUCCESS);

        stopDaemons(2, 3, 1);
        startDaemons(first, second);
        assertThat(record("web")).as(cluster::story).matches(web -> web.is(STARTED) && web.owner() == 1);
        startDaemons(last);
        give(new HandsOn(0, false), SUCCESS);
        cluster.pass(60);

        assertNothingWasDisturbed();
        assertThat(cluster.status().services()).noneMatch(ServiceRecord::frozen);
        assertThat(record("old").state()).isEqualTo(DISABLED);
    }

    @Test
    void moveOfTheAdministratorOutlastsThePause() {
        start(4, WEB);
        cluster.act(RELOCATE, "web", 3);
        give(new HandsOff(0), SUCCESS);
        give(new HandsOn(0, false), SUCCESS);

        assertThat(cluster.nodeOf("web")).as(cluster::story).isEqualTo(3);
    }

    @Test
    void onlyItsHolderTellsTheStateOfAResource() {
        start(4, WEB);
        give(new HandsOff(2), SUCCESS);

        world.node(2).tell(new ServicesEvent.ResourcesAsked(0));
        cluster.pass(1);

        assertThat(world.resources).map(one -> one.service().name() + " " + one.node() + " " + one.state())
                .contains("web n1 UNKNOWN", "shop n2 STARTED");
    }

    @Test
    void nodeGetsNoServicesAndItsOwnTakeNoOrders() {
        start(4, WEB);
        give(new HandsOff(2), SUCCESS);

        assertThat(cluster.act(UNFREEZE, "shop", 0).why()).contains("n2 is hands-off");
        assertThat(cluster.act(RELOCATE, "web", 2).why()).contains("hands-off");
        world.wording = Wording.QUORATE;
        assertThat(cluster.act(UNFREEZE, "shop", 0).why()).contains("n2 is paused; quorate resume n2 ends that");
        assertThat(cluster.why("web").toString()).doesNotContain("hands-off", "clusvcadm", "relocate asked");
        world.wording = Wording.RHCS;
        world.node(1).staysOff = true;
        world.crash(world.node(1));
        cluster.pass(30);

        assertThat(cluster.nodeOf("web")).as(cluster::story).isEqualTo(3);
    }

    @Test
    void freezeOfTheAdministratorOutlastsThePause() {
        start(4, WEB);
        cluster.act(FREEZE, "web", 0);
        give(new HandsOff(0), SUCCESS);
        give(new HandsOn(0, false), SUCCESS);

        assertThat(List.of(record("web").frozen(), record("shop").frozen())).containsExactly(true, false);
    }

    @Test
    void updateCannotTakeAnAddressFromANodeThatIsAway() {
        start(4, WEB);
        give(new HandsOff(1), SUCCESS);
        stopDaemons(1);

        cluster.update(DOMAINS + "<service name='new' domain='two'><ip address='10.0.0.2'/></service>");
        cluster.pass(60);

        assertThat(cluster.nodeOf("new")).as(cluster::story).isZero();
        assertThat(cluster.why("new").waitsFor()).startsWith("a resource: ").contains("may still be in use on n1");
        startDaemons(1);
        give(new HandsOn(1, false), SUCCESS);
        assertThat(List.of(cluster.nodeOf("web"), cluster.nodeOf("new"))).as(cluster::story).containsExactly(0, 2);
    }

    @Test
    void servicesOfANodeThatIsAwayStartOnlyOnTheWordThatItIsOff() {
        start(4, WEB);
        give(new HandsOff(1), SUCCESS);
        assertThat(cluster.order(new HandsOn(1, true)).why()).contains("n1 is a member");
        stopDaemons(1);

        give(new HandsOn(1, false), WARNING);
        assertThat(cluster.why("web").waitsFor()).contains("quorate resume n1 --off");
        assertNothingWasDisturbed();

        world.node(1).running.clear();
        give(new HandsOn(1, true), SUCCESS);
        assertThat(cluster.nodeOf("web")).as(cluster::story).isEqualTo(2);
    }

    @Test
    void servicesOfARebootedNodeStartAfterThePause() {
        start(4, WEB);
        give(new HandsOff(1), SUCCESS);

        world.crash(world.node(1));
        cluster.pass(60);
        assertThat(cluster.nodeOf("web")).as(cluster::story).isZero();
        give(new HandsOn(1, false), SUCCESS);

        assertThat(List.of(cluster.nodeOf("web"), cluster.nodeOf("shop"))).as(cluster::story).containsExactly(1, 2);
    }

    @Test
    void locksStayWhileSomeNodeDoesNotKnowOfTheOrder() {
        start(4, WEB);
        stopDaemons(3);
        give(new HandsOff(1), WARNING);
        assertThat(cluster.settle(1).why()).contains("until rgmanager on n3 has joined");

        world.node(1).stopDaemons();

        assertThat(world.holder(ServiceName.parse("web"))).isEqualTo(1);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void nothingRunsTwiceAndAllComesBackAtAnyTiming(long seed) {
        start(seed, WEB + DB);
        var chance = new Random(seed);
        for (int step = 0; step < 30; step++) {
            var node = world.node(1 + chance.nextInt(3));
            int about = chance.nextInt(4);
            switch (chance.nextInt(10)) {
                case 0, 1 -> world.order(node, new HandsOff(about));
                case 2 -> world.order(node, new HandsOn(about, false));
                case 3, 4 -> node.stopDaemons();
                case 5 -> world.crashManager(node);
                case 6 -> world.cutOff(node);
                default -> node.startDaemons();
            }
            world.runUntil(world.now().plus(Duration.ofMillis((long) Math.pow(10, chance.nextDouble(4.3)))));
        }

        world.nodes().stream().filter(node -> node.victim).forEach(world::powerCycle);
        startDaemons(1, 2, 3);
        give(new HandsOn(0, false), SUCCESS);

        assertThat(cluster.status().services()).as(cluster::story).allMatch(one -> one.is(STARTED) && !one.frozen());
        assertThat(world.holder(ServiceName.parse("web"))).isEqualTo(cluster.nodeOf("web")).isNotZero();
    }

    static LongStream seeds() {
        return LongStream.range(FIRST_SEED + 30, FIRST_SEED + 30 + Long.getLong("quorate.handsOffSeeds", 6));
    }
}
