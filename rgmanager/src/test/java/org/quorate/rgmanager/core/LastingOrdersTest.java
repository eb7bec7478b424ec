package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.OrderFacts;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;

/** The orders that last by themselves, in a cluster without {@code keep_orders}; in both modes of processing. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class LastingOrdersTest {
    private static final ServiceName WEB = OrderCases.WEB;
    private static final String SERVICES = OrderCases.DOMAINS + OrderCases.PLAIN + OrderCases.REPLICATED + """
            <service name="manual" autostart="0"><script name="m"/></service>
            <service name="proxy" instances="2"><script name="p"/></service>""";

    private final ServiceWorld cluster;
    private final World world;

    LastingOrdersTest(boolean central) {
        cluster = new ServiceWorld(central, SERVICES);
        world = cluster.world;
        cluster.pass(30);
    }

    private static ServiceOrder lasting(ServiceRequest request, String service) {
        return new ServiceOrder.Lasting(new RgRequest.Act(request, ServiceName.parse(service), 0, false));
    }

    private void give(ServiceOrder order) {
        var answer = cluster.order(order);
        assertThat(answer.result() + answer.why()).as(cluster::story).isEqualTo("SUCCESS");
        cluster.pass(5);
    }

    @Test
    void aSecondStopLeavesWorkByHandAlone() {
        cluster.startByHand(1, "manual", "script:m");
        world.calls.clear();

        give(lasting(ServiceRequest.DISABLE, "manual"));

        assertThat(world.calls).map(call -> call.agent().line()).doesNotContain("[stop] script:m");
    }

    @Test
    void aConfirmedStopSucceedsAlthoughItsAgentFails() {
        cluster.act(ServiceRequest.ENABLE, "manual", 2);
        world.exitCodes.put("stop script:m on 2", 1);
        cluster.act(ServiceRequest.DISABLE, "manual", 0);
        assertThat(cluster.order(lasting(ServiceRequest.DISABLE, "manual")).result()).isEqualTo(ServiceResult.WARNING);

        var confirmed = cluster.order(new ServiceOrder.Lasting(
                new RgRequest.Act(ServiceRequest.DISABLE, ServiceName.parse("manual"), 0, true)));

        assertThat(confirmed.result()).isEqualTo(ServiceResult.SUCCESS);
        assertState("manual", "disabled");
    }

    private void cutPower() {
        world.nodes().forEach(node -> {
            node.staysOff = true;
            node.crash();
        });
        cluster.pass(20);
        world.nodes().forEach(Node::boot);
        cluster.pass(30);
    }

    private void assertState(String service, String state) {
        assertThat(cluster.status().services()).filteredOn(record -> record.name().name().equals(service))
                .map(record -> record.frozen() ? "frozen" : record.state().text()).as(cluster::story)
                .containsExactly(state);
    }

    private OrderFacts standing() {
        return world.facts(world.node(2)).orders();
    }

    private void rename(String from, String to, String services) {
        give(new ServiceOrder.CopyOrders(ServiceName.parse(from), ServiceName.parse(to)));
        cluster.update(services);
        cluster.pass(20);
    }

    /** A request in lower case is clusvcadm's. */
    @ParameterizedTest(name = "{0} after {1}")
    @CsvSource(delimiter = '|', textBlock = """
        web    | DISABLE                | disabled
        db     | DISABLE                | disabled
        web    | FREEZE                 | frozen
        manual | ENABLE                 | started
        manual | enable ENABLE          | started
        web    | disable DISABLE        | disabled
        web    | disable freeze DISABLE | disabled
        web    | freeze FREEZE          | frozen
        web    | DISABLE freeze         | disabled
        web    | DISABLE enable disable | started
        web    | FREEZE unfreeze freeze | started
        """)
    void onlyALastingOrderOutlastsPowerCuts(String service, String requests, String state) {
        for (String word : requests.split(" ")) {
            var request = ServiceRequest.valueOf(word.toUpperCase(Locale.ROOT));
            if (word.equals(request.name())) {
                give(lasting(request, service));
            } else {
                cluster.act(request, service, 0);
            }
        }

        cutPower();
        cutPower();

        assertState(service, state);
    }

    @Test
    void aConfirmedOrderLastsWheneverTheEpochChanges() {
        for (int millis = 0; millis < 240; millis += 12) {
            long client = world.order(world.node(2), lasting(ServiceRequest.DISABLE, "web"));
            world.at(Duration.ofMillis(millis), world.membership::newEpoch);
            assertThat(((RgReply.Ended) cluster.answerTo(client)).why()).isEmpty();

            assertThat(world.node(2).attributes.values()).map(one -> one.name() + "=" + one.value())
                    .contains("#order-lasts-enabled-service:web=0");
            cluster.act(ServiceRequest.ENABLE, "web", 1);
        }
    }

    @Test
    void bansAndPausedResourcesOutlastAPowerCut() {
        give(new ServiceOrder.Ban(WEB, 1, 0));
        give(new ServiceOrder.SetManaged(WEB, "helper", false));

        cutPower();

        assertThat(cluster.nodeOf("web")).isEqualTo(2);
        assertThat(standing().pausedResources()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"web", "db", "proxy", "manual"})
    void aServicesPauseOutlastsThatOfItsNode(String service) {
        give(new ServiceOrder.HandsOff(0));
        give(lasting(ServiceRequest.FREEZE, service));

        give(new ServiceOrder.HandsOn(0, false));

        assertState(service, "frozen");
        cluster.act(ServiceRequest.UNFREEZE, service, 0);
        assertThat(cluster.status().services()).noneMatch(ServiceRecord::frozen);
    }

    @ParameterizedTest
    @CsvSource({"web, DISABLE, disabled", "db, DISABLE, disabled", "manual, ENABLE, started", "manual, FREEZE, frozen"})
    void aRenamedServiceKeepsItsOrder(String service, ServiceRequest request, String state) {
        give(lasting(request, service));
        world.calls.clear();

        rename(service, "other", SERVICES.replace('"' + service + '"', "'other'"));

        assertState("other", state);
        cutPower();
        assertState("other", state);
        assertThat(world.calls.stream().anyMatch(call -> call.service().name().startsWith("other")
                && call.agent().operation().equals("start"))).isEqualTo(state.equals("started"));
    }

    @Test
    void aServiceThatGetsItsOldNameBackKeepsItsLatestOrders() {
        give(new ServiceOrder.Ban(WEB, 1, 0));
        give(new ServiceOrder.SetManaged(WEB, "helper", false));
        give(lasting(ServiceRequest.DISABLE, "web"));
        rename("web", "other", SERVICES.replace("\"web\"", "'other'"));
        give(lasting(ServiceRequest.ENABLE, "other"));

        rename("other", "web", SERVICES);

        assertThat(cluster.nodeOf("web")).as(cluster::story).isEqualTo(2);
        assertThat(standing().pausedResources()).map(OrderFacts.PausedResource::service).containsExactly(WEB);
    }

    @Test
    void aResourceStaysPausedWhenOneAboveItChanges() {
        give(new ServiceOrder.SetManaged(WEB, "helper", false));

        cluster.update(SERVICES.replace("\"app\"", "'next'"));
        cluster.pass(20);

        assertThat(standing().pausedResources()).map(OrderFacts.PausedResource::path)
                .containsExactly("script:next/script:helper");
    }

    @Test
    void copiesNeverReplaceTheOrdersOfANameInUse() {
        assertThat(List.of(new ServiceOrder.CopyOrders(WEB, OrderCases.DB), new ServiceOrder.CopyBans(1, 2)))
                .allMatch(order -> cluster.order(order).result() == ServiceResult.INVALID);
    }
}
