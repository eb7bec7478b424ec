package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.Touched;
import org.quorate.time.Moment;

/** The wait of a command for the services that its change touches, in both modes of processing. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class ChangeWaitTest extends OrderCases {
    private static final String OTHER = "<service name='other'><script name='other'/></service>";
    private static final Touched ONLY_WEB = Touched.ofServices(List.of(WEB));

    ChangeWaitTest(boolean central) {
        super(central);
    }

    @Test
    void aBrokenServiceHoldsUpNoChangeOfAnother() {
        start(PLAIN + OTHER);
        world.exitCodes.put("start script:other", 1);
        var began = world.now();
        cluster.act(ServiceRequest.RESTART, "other", 0);

        cluster.update(services.replace("10.0.0.2", "10.0.0.3"));

        assertThat(cluster.settle(ONLY_WEB, began, 5).result()).isEqualTo(ServiceResult.SUCCESS);
        assertThat(cluster.settle(1).result()).isEqualTo(ServiceResult.TRY_AGAIN);
    }

    @ParameterizedTest
    @CsvSource({"start script:next, 3", "stop script:helper, 3", "status script:next, 45"})
    void aFailureEndsTheWaitWithTheAgentsError(String call, int seconds) {
        start(PLAIN);
        world.exitCodes.put(call, 1);

        var began = replaceHelper();

        var answer = cluster.settle(ONLY_WEB, began, seconds);
        assertThat(answer.why()).as(cluster::story).startsWith("service:web has failed on n")
                .contains(call.split("[ :]", -1));
        assertThat(answer.result()).isEqualTo(ServiceResult.FAILURE);
    }

    @Test
    void aSlowProgramIsAwaitedAndNotRestarted() {
        start(PLAIN);
        world.exitCodes.put("status script:next", 1);
        var began = replaceHelper();

        assertThat(cluster.settle(ONLY_WEB, began, 4).why()).isEqualTo("service:web has yet to pass a check on n1");
        world.exitCodes.clear();

        assertThat(cluster.settle(ONLY_WEB, began, 2).result()).isEqualTo(ServiceResult.SUCCESS);
        assertThat(changes()).containsExactly("stop helper", "start next");
    }

    @Test
    void aProgramThatDiedDuringAPauseRunsAgainWhenTheResumeSucceeds() {
        start(PLAIN);
        cluster.act(ServiceRequest.FREEZE, "web", 0);
        kill("helper");
        cluster.pass(1);
        var began = world.now();

        cluster.act(ServiceRequest.UNFREEZE, "web", 0);

        assertThat(cluster.settle(ONLY_WEB, began, 45).result()).isEqualTo(ServiceResult.SUCCESS);
        assertThat(changes()).contains("start helper");
    }

    @Test
    void aCorrectionDoesNotAnswerForTheMistakeBeforeIt() {
        start(PLAIN);
        world.exitCodes.put("start script:next", 1);
        var began = replaceHelper();
        cluster.pass(3);

        cluster.update(services);

        assertThat(cluster.settle(ONLY_WEB, began, 30).result()).as(cluster::story).isEqualTo(ServiceResult.SUCCESS);
        assertThat(cluster.nodeOf("web")).isPositive();
    }

    @Test
    void aSwitchoverIsAwaitedWithItsInstances() {
        start(REPLICATED);
        var began = world.now();

        cluster.update(services, 1);

        assertThat(cluster.settle(Touched.ofServices(List.of(DB)), began, 8))
                .isEqualTo(new RgReply.Ended(ServiceResult.SUCCESS, 0, ""));
        assertThat(cluster.nodeOf("db")).isEqualTo(2);
    }

    @Test
    void aServiceThatCannotLeaveWarnsOnlyAChangeOfItsNode() {
        start(PLAIN);
        cluster.act(ServiceRequest.FREEZE, "web", 0);
        var began = world.now();

        cluster.update(services, 1);

        assertThat(cluster.settle(Touched.ofNodes(List.of(1)), began, 5).result()).isEqualTo(ServiceResult.WARNING);
        assertThat(cluster.settle(Touched.ofNodes(List.of(2)), began, 5).result()).isEqualTo(ServiceResult.SUCCESS);
    }

    private Moment replaceHelper() {
        var began = world.now();
        cluster.update(services.replace("helper", "next"));
        return began;
    }
}
