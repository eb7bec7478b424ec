package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.protocol.rgmanager.ServiceRequest.STOP_USER;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;

/** A request to n3, which has not heard yet of the request that n1 has just answered. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class LaggingMemberTest extends OrderCases {
    LaggingMemberTest(boolean central) {
        super(central);
    }

    /** The first order that is stored brings a new epoch, in which n3 lags as well. */
    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void anEnableUndoesADisable(boolean lasting, boolean first) {
        start(PLAIN);
        if (!first) {
            cluster.act(DISABLE, "web", 0);
            cluster.act(ENABLE, "web", 1);
            cluster.pass(10);
        }
        outrunThird(DISABLE, 0);

        assertThat(resultOf(askThird(ENABLE, 0, lasting))).isEqualTo(ServiceResult.SUCCESS);

        assertThat(cluster.nodeOf("web")).as(cluster::story).isNotZero();
    }

    @ParameterizedTest
    @CsvSource({"STOP_USER, false", "DISABLE, false", "DISABLE, true"})
    void aStopUndoesAnEnable(ServiceRequest stop, boolean lasting) {
        start(PLAIN);
        cluster.act(stop == STOP_USER ? STOP_USER : DISABLE, "web", 0);
        outrunThird(ENABLE, 0);

        assertThat(resultOf(askThird(stop, 0, lasting))).isEqualTo(ServiceResult.SUCCESS);

        assertThat(cluster.nodeOf("web")).as(cluster::story).isZero();
    }

    @Test
    void aMoveUndoesAMove() {
        start(PLAIN);
        outrunThird(RELOCATE, 2);

        assertThat(resultOf(askThird(RELOCATE, 1, false))).isEqualTo(ServiceResult.SUCCESS);

        assertSettlesOn("web", 1);
    }

    @Test
    void aDisableDoesNotOvertakeAnEnableThatWaits() {
        start(PLAIN);

        world.ask(world.node(1), new RgRequest.Act(ENABLE, WEB, 0, false));
        world.ask(world.node(1), new RgRequest.Act(DISABLE, WEB, 0, false));
        cluster.pass(10);

        assertSettlesOn("web", 0);
    }

    @Test
    void anEnableThatWaitsIsAnsweredWhenQuorumIsLost() {
        start(PLAIN);
        world.heldUntil.put(3, world.now().plus(Duration.ofMinutes(5)));
        long enable = askThird(ENABLE, 0, false);

        world.cutOff(world.node(3));

        assertThat(((RgReply.Ended) cluster.answerTo(enable)).result()).isEqualTo(ServiceResult.NO_QUORUM);
    }

    /** Returns as soon as n1 has answered. */
    private void outrunThird(ServiceRequest request, int target) {
        world.node(3).perMessage = Duration.ofMillis(700);
        long client = world.ask(world.node(1), new RgRequest.Act(request, WEB, target, false));
        for (int step = 0; step < 10_000 && !world.answers.containsKey(client); step++) {
            world.runUntil(world.now().plus(Duration.ofMillis(5)));
        }
        assertThat(((RgReply.Ended) world.answers.get(client)).result()).isEqualTo(ServiceResult.SUCCESS);
    }

    private long askThird(ServiceRequest request, int target, boolean lasting) {
        var act = new RgRequest.Act(request, WEB, target, false);
        return lasting ? world.order(world.node(3), new ServiceOrder.Lasting(act)) : world.ask(world.node(3), act);
    }

    private ServiceResult resultOf(long client) {
        var ended = (RgReply.Ended) cluster.answerTo(client);
        cluster.pass(30);
        return ended.result();
    }
}
