package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.FREEZE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.protocol.rgmanager.ServiceRequest.UNFREEZE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.ServiceChanged;

/** The events that managers record about services. Each case begins with the service on n1. */
class ServiceStepsTest extends OrderCases {
    private final Map<Integer, List<ServiceChanged>> recorded =
            Map.of(1, new ArrayList<>(), 2, new ArrayList<>(), 3, new ArrayList<>());

    ServiceStepsTest() {
        super(false);
    }

    private void listenTo(String services) {
        start(services);
        world.recorded = (node, event) -> recorded.get(node).add((ServiceChanged) event);
    }

    private List<String> steps() {
        cluster.pass(90);
        assertThat(recorded.get(2)).as("a history has an event once only if it is equal").isEqualTo(recorded.get(3));
        return recorded.get(3).stream().map(one -> (one.instance() ? "instance " : "") + one.step() + " " + one.node())
                .toList();
    }

    @Test
    void ordersGiveTheirSteps() {
        listenTo(PLAIN);
        cluster.act(RELOCATE, "web", 2);
        cluster.act(FREEZE, "web", 0);
        cluster.act(UNFREEZE, "web", 0);
        cluster.act(DISABLE, "web", 0);

        assertThat(steps()).containsExactly("STOPPING n1", "STOPPED n1", "STARTING n2", "STARTED n2", "FROZEN n2",
                "THAWED n2", "STOPPING n2", "DISABLED n2");
    }

    @Test
    void aFailedCheckAndAFailedStartHaveTheAgentsError() {
        listenTo(PLAIN);
        world.exitCodes.put("start ip:10.0.0.2 on 1", 6);
        kill("helper");

        assertThat(steps()).containsSubsequence("FAILED n1", "STARTING n1", "START_FAILED n1", "STARTED n2");
        assertThat(recorded.get(3)).filteredOn(one -> one.step().isFailure()).map(ServiceChanged::why)
                .satisfiesExactly(why -> assertThat(why).contains("status on script \"helper\""),
                        why -> assertThat(why).contains("start on ip \"10.0.0.2\" returned 6"));
    }

    @Test
    void aCheckThatHangsIsRecordedWithItsLimitBeforeTheFailure() {
        listenTo(PLAIN);
        var events = new ArrayList<ClusterEvent>();
        world.recorded = (node, event) -> events.add(event);
        world.durations.put("status script:helper", Duration.ofHours(1));
        cluster.pass(150);

        assertThat(events).first().isInstanceOfSatisfying(ClusterEvent.CheckTimedOut.class,
                check -> assertThat(check.afterMillis()).isEqualTo(60_000));
        assertThat(events).element(1).isInstanceOfSatisfying(ServiceChanged.class,
                change -> assertThat(change.step()).isEqualTo(ServiceChanged.Step.FAILED));
    }

    @Test
    void aLostNodeLosesItsPrimaryAndItsInstance() {
        listenTo(REPLICATED);
        world.crash(world.node(1));

        assertThat(steps()).startsWith("LOST n1", "instance LOST n1").contains("STARTED n2");
        assertThat(recorded.get(3)).allMatch(one -> one.service().equals("service:db"));
    }

    @Test
    void aNodeWithoutQuorumRecordsItsStop() {
        listenTo(PLAIN);
        world.cutOff(world.node(1));

        assertThat(steps()).startsWith("LOST n1", "STARTING n2", "STARTED n2");
        assertThat(recorded.get(1).getFirst().step()).isEqualTo(ServiceChanged.Step.STOPPING);
    }
}
