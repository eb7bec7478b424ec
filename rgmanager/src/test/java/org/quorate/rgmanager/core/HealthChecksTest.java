package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.ResourceFact;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.protocol.rgmanager.Touched;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** Health checks with their defaults: three failures at 3 s, and two minutes of patience. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class HealthChecksTest extends OrderCases {
    private static final String HEALTH = " __health='http://localhost:80'";
    private static final String SHOP = PLAIN.replace("name=\"app\"", "name=\"app\"" + HEALTH);
    private static final Touched ONLY_WEB = Touched.ofServices(List.of(WEB));

    HealthChecksTest(boolean central) {
        super(central);
    }

    private List<Integer> alarms() {
        return world.facts(world.node(3)).unhealthy().stream().map(ServiceFacts.Unhealthy::node).toList();
    }

    private void assertRests(int seconds) {
        world.calls.clear();
        cluster.pass(seconds);
        assertThat(changes()).as(cluster::story).isEmpty();
    }

    @Test
    void onlyTheOwnerChecksAndTellsTheLastAnswer() {
        start(SHOP);
        cluster.act(ServiceRequest.RELOCATE, "web", 3);
        cluster.pass(1);

        world.node(3).tell(new ServicesEvent.ResourcesAsked(1));

        assertThat(world.health.watched()).containsExactly("3 service:web/script:app");
        assertThat(world.resources).filteredOn(one -> one.health() == ResourceFact.Health.PASSES)
                .map(one -> one.name() + " " + one.answer()).containsExactly("script:app HTTP 200");
    }

    @Test
    void theNextResourceAndDependentServicesWaitForAPass() {
        start(SHOP + FOLLOWER);
        cluster.act(ServiceRequest.DISABLE, "web", 0);
        cluster.pass(5);
        world.calls.clear();
        world.health.failsOn = _ -> true;
        world.ask(world.node(1), new RgRequest.Act(ServiceRequest.ENABLE, WEB, 0, true));

        cluster.pass(100);
        assertThat(cluster.starts()).containsExactly("ip:10.0.0.2", "script:app");
        world.health.failsOn = _ -> false;
        cluster.pass(10);

        assertThat(cluster.starts()).containsExactly("ip:10.0.0.2", "script:app", "script:helper", "script:vip");
    }

    @Test
    void threeFailuresInARowRestartTheServiceEvenIfItsStatusCheckHangs() {
        start(SHOP);
        world.durations.put("status script:app", Duration.ofHours(1));
        cluster.pass(20);
        world.health.failsOn = _ -> !changes().contains("start app");

        cluster.pass(5);
        assertThat(changes()).isEmpty();
        cluster.pass(8);

        assertThat(changes()).as(cluster::story).containsSubsequence("stop app", "start app", "start helper");
        assertThat(cluster.why("web").decisions().toString()).contains("health check of script:app fails: HTTP 503");
    }

    @Test
    void aBusyMinuteIsNoFailureButABusyEternityIs() {
        start(SHOP);
        world.health.busy = true;
        world.health.failsOn = _ -> true;

        assertRests(110);
        cluster.pass(20);

        assertThat(changes()).contains("stop app");
    }

    @Test
    void theServiceLeavesANodeOnWhichItsCheckFails() {
        start(SHOP);

        world.health.failsOn = node -> node < 3;
        cluster.pass(300);

        assertSettlesOn("web", 3);
        assertThat(alarms()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart", "relocate"})
    void aCheckThatFailsEverywhereLeavesTheServiceRunningUnderAnAlarm(String recovery) {
        start(SHOP.replace("domain=", "recovery='" + recovery + "' domain="));

        world.health.failsOn = _ -> true;
        cluster.pass(420);

        assertThat(cluster.starts()).as(cluster::story).endsWith("script:app", "script:helper");
        assertThat(alarms()).containsExactly(cluster.nodeOf("web"));
        assertRests(900);
        world.health.failsOn = _ -> false;
        assertRests(5);
        assertThat(alarms()).isEmpty();
    }

    @Test
    void aMistypedCheckFailsItsCommandAndDelaysNoFailover() {
        start(PLAIN);
        var began = world.now();
        cluster.update(DOMAINS + SHOP.replace(":80", ":1"));

        var answer = cluster.settle(ONLY_WEB, began, 30);

        assertThat(answer.why())
                .isEqualTo("service:web runs on n1, but the health check of script:app fails: HTTP 503");
        assertRests(300);
        world.crash(world.node(1));
        cluster.pass(25);
        assertThat(cluster.starts()).as(cluster::story).endsWith("script:helper");
        assertThat(alarms()).containsExactly(cluster.nodeOf("web"));
    }

    @Test
    void aStopEndsTheWaitForAPass() {
        start(SHOP);
        world.health.failsOn = _ -> true;
        cluster.pass(30);
        var began = world.now();

        cluster.act(ServiceRequest.DISABLE, "web", 0);

        assertThat(began.until(world.now())).isLessThan(Duration.ofSeconds(5));
        assertThat(cluster.nodeOf("web")).isZero();
    }

    @Test
    void aProgramThatExitsDuringTheWaitFailsItsStartAtOnce() {
        start(SHOP);
        world.health.failsOn = node -> node == 1;
        cluster.pass(20);

        kill("app");
        world.node(1).tell(new ServicesEvent.ProcessExited(WEB, "service:web/script:app"));
        cluster.pass(15);

        assertThat(cluster.nodeOf("web")).as(cluster::story).isEqualTo(2);
    }

    @Test
    void aPausedServiceOrResourceIsNotChecked() {
        start(SHOP);
        give(new ServiceOrder.SetManaged(WEB, "app", false));
        assertThat(world.health.watched()).isEmpty();
        give(new ServiceOrder.SetManaged(WEB, "app", true));
        assertThat(world.health.watched()).hasSize(1);

        cluster.act(ServiceRequest.FREEZE, "web", 0);

        assertThat(world.health.watched()).isEmpty();
    }

    @Test
    void aFailingInstanceStopsOnlyWhileAnotherOneAnswers() {
        start("<service name='proxy' instances='all'><script name='proxy'" + HEALTH + "/></service>");
        world.health.failsOn = node -> node == 1;
        cluster.pass(140);
        assertThat(alarms()).isEmpty();
        assertThat(world.health.watched()).map(watch -> watch.charAt(0)).containsExactly('2', '3');

        world.health.failsOn = _ -> true;
        cluster.pass(900);

        assertThat(alarms()).as(cluster::story).containsExactly(1, 2, 3);
        assertRests(600);
    }

    @Test
    void aProgramWithoutACheckHasToOutliveItsStartForTheCommandToSucceed() {
        start(PLAIN);
        world.node(1).tell(new ServicesEvent.ProgramStarted(WEB, "service:web/script:app"));
        var began = world.now();
        world.at(Duration.ofSeconds(2), () -> {
            world.complaint = "no such module";
            kill("app");
            world.node(1).tell(new ServicesEvent.ProcessExited(WEB, "service:web/script:app"));
        });

        give(new ServiceOrder.RestartResource(WEB, "app"));
        var answer = cluster.settle(ONLY_WEB, began, 30);

        assertThat(answer.why()).as(cluster::story).contains("no such module");
        assertThat(answer.result()).isEqualTo(ServiceResult.FAILURE);
    }

    @Test
    void aCheckOfTheServicesOwnAddressIsAwaitedAfterThatAddress() {
        start("""
                <service name="web"><script name="app" __health="http://10.0.0.2/">
                  <ip address="10.0.0.2/24"><script name="helper"/></ip></script></service>""");
        cluster.act(ServiceRequest.DISABLE, "web", 0);
        world.calls.clear();
        world.health.failsOn = _ -> true;

        world.ask(world.node(1), new RgRequest.Act(ServiceRequest.ENABLE, WEB, 0, true));
        cluster.pass(10);
        assertThat(cluster.starts()).containsExactly("script:app", "ip:10.0.0.2/24");

        world.health.failsOn = _ -> false;
        cluster.pass(5);
        assertThat(cluster.starts()).containsExactly("script:app", "ip:10.0.0.2/24", "script:helper");
    }

    @Test
    void aMoveEndsTheWaitForACheck() {
        start(SHOP);
        world.health.failsOn = node -> node == 1;
        cluster.pass(30);
        assertThat(cluster.why("web").decisions().toString()).contains("since the start on n1: HTTP 503");

        world.ask(world.node(2), new RgRequest.Act(ServiceRequest.RELOCATE, WEB, 3, false));
        cluster.pass(10);

        assertThat(world.health.watched()).as(cluster::story).containsExactly("3 service:web/script:app");
    }

    @Test
    void aStopEndsTheWaitOnANodeThatIsNotTheEventMaster() {
        start(SHOP);
        cluster.act(ServiceRequest.RELOCATE, "web", 3);
        world.health.failsOn = _ -> true;
        cluster.pass(30);
        var began = world.now();

        cluster.act(ServiceRequest.DISABLE, "web", 0);

        assertThat(began.until(world.now())).isLessThan(Duration.ofSeconds(5));
    }

    @Test
    void theWaitForAPassIsReportedWithTheLastAnswer() {
        start(SHOP);
        world.health.failsOn = _ -> true;
        cluster.pass(30);

        world.node(1).tell(new ServicesEvent.ResourcesAsked(1));

        assertThat(world.resources).filteredOn(one -> one.health() == ResourceFact.Health.WAVERS)
                .map(one -> one.name() + " " + one.state() + " " + one.answer())
                .containsExactly("script:app STARTED HTTP 503");
        assertThat(world.facts(world.node(3)).troubles().getFirst().failures())
                .map(one -> one.resource() + " " + one.kind() + " " + one.output())
                .containsExactly("script:app AWAITED HTTP 503");
    }

    @Test
    void aStopEndsTheWaitThatAMoveFromItsNodeHasBegun() {
        start(SHOP);
        world.health.failsOn = node -> node == 2;
        world.ask(world.node(1), new RgRequest.Act(ServiceRequest.RELOCATE, WEB, 2, false));
        cluster.pass(20);

        world.ask(world.node(1), new RgRequest.Act(ServiceRequest.DISABLE, WEB, 0, false));
        cluster.pass(5);

        assertThat(cluster.status().services()).as(cluster::story).allMatch(one -> one.is(ServiceState.DISABLED));
    }

    @Test
    void aMissingProgramRaisesAnAlarmAndNeitherRestartsNorDelaysTheService() {
        start(SHOP);

        world.health.unusable = true;
        assertRests(60);
        assertThat(alarms()).containsExactly(1);
        cluster.act(ServiceRequest.DISABLE, "web", 0);
        world.ask(world.node(1), new RgRequest.Act(ServiceRequest.ENABLE, WEB, 0, true));
        cluster.pass(5);

        assertThat(cluster.starts()).as(cluster::story).endsWith("script:helper");
        assertThat(alarms()).containsExactly(1);
    }
}
