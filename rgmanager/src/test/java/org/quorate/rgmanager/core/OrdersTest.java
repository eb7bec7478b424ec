package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.FREEZE;
import static org.quorate.protocol.rgmanager.ServiceRequest.UNFREEZE;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;

/** The administrator's orders, after the managers have lost their records; in both modes of processing. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class OrdersTest {
    private static final String SERVICES = """
            <service name="old"><script name="old"/></service>
            <service name="manual" autostart="0"><script name="manual"/></service>
            <service name="cold"><script name="cold"/></service>
            <service name="plain"><script name="plain"/></service>""";

    private final boolean central;
    private ServiceWorld cluster;

    OrdersTest(boolean central) {
        this.central = central;
    }

    private void start(boolean keepsOrders) {
        cluster = new ServiceWorld(4, 3, "central_processing='" + (central ? 1 : 0) + "' keep_orders='"
                + (keepsOrders ? 1 : 0) + "'", SERVICES);
        cluster.pass(10);
    }

    private void order(ServiceRequest request, String service) {
        var answer = cluster.act(request, service, 0);
        assertThat(answer.result()).as(cluster::story).isEqualTo(ServiceResult.SUCCESS);
        assertThat(answer.why()).as("it is stored").isEmpty();
    }

    private void giveOrders() {
        order(DISABLE, "old");
        order(ENABLE, "manual");
        order(FREEZE, "cold");
    }

    private List<String> states() {
        return cluster.status().services().stream().map(record -> record.name().name() + " "
                + (record.frozen() ? "frozen" : record.state().text())).toList();
    }

    private void assertOrdersHold() {
        assertThat(states()).as(cluster::story)
                .containsExactly("cold frozen", "manual started", "old disabled", "plain started");
    }

    private void cutPower(int... nodes) {
        IntStream.of(nodes).mapToObj(cluster.world::node).forEach(node -> {
            node.staysOff = true;
            cluster.world.crash(node);
        });
        cluster.pass(20);
    }

    private void boot(int... nodes) {
        IntStream.of(nodes).forEach(node -> cluster.world.node(node).boot());
        cluster.pass(30);
    }

    @Test
    void outlastALossOfQuorum() {
        start(false);
        giveOrders();
        cluster.world.calls.clear();

        cutPower(1, 2);
        boot(1, 2);

        assertOrdersHold();
        assertThat(cluster.world.calls).noneMatch(call -> call.agent().operation().equals("start")
                && call.service().name().matches("old|cold"));
    }

    @Test
    void outlastARestartOfAllManagers() {
        start(false);
        giveOrders();
        cluster.ask(new RgRequest.SetLock(true));

        cluster.world.nodes().forEach(cluster.world::crashManager);
        cluster.pass(5);
        cluster.world.nodes().forEach(cluster.world::startManager);
        cluster.pass(30);

        assertThat(cluster.ask(new RgRequest.LockQuery())).isEqualTo(new RgReply.Locked(true));
        assertOrdersHold();
    }

    @Test
    void outlastAnUpdateThatReplacesTheService() {
        start(false);
        giveOrders();

        cluster.update(SERVICES.replace("<script name=\"", "<script name=\"new-"));
        cluster.pass(20);

        assertOrdersHold();
    }

    @Test
    void outlastAPowerCutWithKeepOrders() {
        start(true);
        giveOrders();

        cutPower(1, 2, 3);
        boot(1, 2, 3);

        assertOrdersHold();
    }

    @Test
    void endWithAPowerCutOtherwise() {
        start(false);
        giveOrders();

        cutPower(1, 2, 3);
        boot(1, 2, 3);
        order(DISABLE, "plain");
        cutPower(1, 2);
        boot(1, 2);

        assertThat(states()).as(cluster::story)
                .containsExactly("cold started", "manual disabled", "old started", "plain disabled");
    }

    @Test
    void latestOrderWinsOverANodeThatWasAway() {
        start(true);
        order(DISABLE, "manual");
        order(DISABLE, "plain");
        order(FREEZE, "old");
        cutPower(3);
        order(UNFREEZE, "old");
        order(ENABLE, "plain");
        giveOrders();
        cutPower(1, 2);
        cluster.world.calls.clear();

        cluster.world.node(1).managerWaits = true;
        boot(3, 1);
        cluster.world.node(1).managerWaits = false;
        cluster.world.startManager(cluster.world.node(1));
        cluster.pass(20);

        assertOrdersHold();
        assertThat(cluster.world.calls).noneMatch(call -> call.agent().operation().equals("start")
                && call.service().name().equals("old"));
    }

    @Test
    void recoveryThatWaitsBehindADisableStartsNothing() {
        for (int millis = 0; millis < 120; millis += 3) {
            start(false);
            int owner = cluster.nodeOf("plain");
            cluster.world.exitCodes.put("start script:plain on " + owner, 1);
            cluster.world.ask(cluster.world.node(owner),
                    new RgRequest.Act(ServiceRequest.RESTART, ServiceName.parse("plain"), 0, false));
            cluster.world.calls.clear();
            // The restart begins after its probes.
            for (int step = 0; step < 1000 && cluster.world.calls.stream()
                    .noneMatch(call -> call.agent().line().equals("[stop] script:plain")); step++) {
                cluster.world.runUntil(cluster.world.now().plus(Duration.ofMillis(1)));
            }
            cluster.world.runUntil(cluster.world.now().plus(Duration.ofMillis(millis)));

            long disable = cluster.world.ask(cluster.world.node(owner == 3 ? 2 : 3),
                    new RgRequest.Act(DISABLE, ServiceName.parse("plain"), 0, false));
            cluster.pass(5);

            if (((RgReply.Ended) cluster.world.answers.get(disable)).result() == ServiceResult.SUCCESS) {
                assertThat(cluster.nodeOf("plain")).as(cluster::story).isZero();
            }
        }
    }

    @Test
    void answerSaysIfTheDisksAreTooSlow() {
        start(true);
        cluster.world.nodes().forEach(node -> node.diskDelay = Duration.ofMinutes(1));

        var answer = cluster.act(DISABLE, "old", 0);

        assertThat(answer.result()).isEqualTo(ServiceResult.SUCCESS);
        assertThat(answer.why()).startsWith("the order is not stored yet");
    }
}
