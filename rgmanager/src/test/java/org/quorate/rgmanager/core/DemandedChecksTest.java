package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;

/** The status checks of {@code quorate check --now}, in both modes of processing. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class DemandedChecksTest extends OrderCases {
    private static final ServiceOrder CHECK = new ServiceOrder.RunChecks();
    /** No regular check comes in between. */
    private static final String SELDOM = "<action name='status' depth='*' interval='1h'/>";
    private static final String SERVICE = "<service name='web' domain='first'><script name='app'>" + SELDOM
            + "<script name='helper'>" + SELDOM + "</script></script></service>";

    DemandedChecksTest(boolean central) {
        super(central);
    }

    @Test
    void healthyServicesAndInstancesPass() {
        start(SERVICE + REPLICATED);

        give(CHECK);

        assertThat(checked()).containsOnlyOnce("app", "helper").contains("10.0.0.1");
        assertThat(changes()).isEmpty();
    }

    @Test
    void aKilledProgramIsReportedAndRecovered() {
        start(SERVICE);
        give(CHECK);
        kill("helper");

        assertRefused(CHECK, ServiceResult.WARNING, "the check of service:web failed on n1");

        assertSettlesOn("web", 1);
        assertThat(changes()).contains("start helper");
        give(CHECK);
    }

    @Test
    void aProgramThatMayStillBeStartingIsReportedAndLeftAlone() {
        start(SERVICE);
        world.exitCodes.put("status script:helper", 1);

        assertRefused(CHECK, ServiceResult.WARNING, "the check of service:web failed on n1");

        cluster.pass(5);
        assertThat(changes()).isEmpty();
    }

    @Test
    void pausedServicesAndResourcesAreLeftAlone() {
        start(SERVICE);
        give(CHECK);
        give(new ServiceOrder.SetManaged(WEB, "helper", false));
        kill("helper");
        give(CHECK);
        cluster.act(ServiceRequest.FREEZE, "web", 0);
        kill("app");
        give(CHECK);

        assertThat(checked()).containsExactly("app", "helper", "app");
        assertThat(changes()).isEmpty();
    }

    @Test
    void aCheckThatHangsIsNamed() {
        start(SERVICE);
        world.durations.put("status script:app", Duration.ofMinutes(5));

        assertRefused(CHECK, ServiceResult.WARNING, "the check of service:web gave no result on n1");
    }

    @Test
    void manyServicesAreCheckedInTurnAndLaterDemandsShareARound() {
        var names = IntStream.range(0, 40).mapToObj(number -> "s" + number).toList();
        start(names.stream().map(name -> "<service name='" + name + "' domain='first'><script name='" + name + "'>"
                + SELDOM + "</script></service>").collect(Collectors.joining()));
        names.forEach(name -> world.durations.put("status script:" + name, Duration.ofSeconds(2)));

        var clients = world.nodes().stream().map(node -> world.order(node, CHECK)).toList();
        cluster.pass(1);

        assertThat(checked()).hasSize(16);
        assertThat(clients).allMatch(one -> ((RgReply.Ended) cluster.answerTo(one)).result() == ServiceResult.SUCCESS);
        assertThat(checked()).containsAll(names).hasSize(2 * names.size());
    }

    private List<String> checked() {
        return world.calls.stream().filter(call -> List.of("status", "monitor").contains(call.agent().operation()))
                .map(call -> call.agent().name()).toList();
    }
}
