package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;

/** A service that cannot be stopped stays with its node until that works, or somebody vouches for it. */
class FailedStopTest {
    private static final ServiceName JOB = ServiceName.parse("job");
    private final World world = new World(new Random(1), 3,
            () -> Fixture.configuration(1, 3, "<service name='job'><ip address='10.0.0.1'/></service>"));
    private int owner;

    private void pass() {
        world.runUntil(world.now().plus(Duration.ofSeconds(20)));
    }

    private RgReply.Ended act(int node, ServiceRequest request, int target, boolean said) {
        long client = world.ask(world.node(node), new RgRequest.Act(request, JOB, target, said));
        pass();
        return (RgReply.Ended) world.answers.get(client);
    }

    private ServiceRecord record() {
        long client = world.ask(world.node(1), new RgRequest.ServicesQuery());
        return ((RgReply.Services) world.answers.get(client)).services().getFirst();
    }

    @BeforeEach
    void itCannotBeStopped() {
        pass();
        owner = record().owner();
        world.stopFailures = 1;
        act(1, ServiceRequest.STOP_USER, 0, false);
        assertThat(record().state()).isEqualTo(ServiceState.FAILED);
    }

    private int another() {
        return owner == 1 ? 2 : 1;
    }

    @Test
    void disablingItWithoutSuccessLeavesItFailedAndNobodyElseStartsIt() {
        var disabled = act(another(), ServiceRequest.DISABLE, 0, false);
        assertThat(disabled.result()).isEqualTo(ServiceResult.WARNING);
        assertThat(disabled.why()).contains("stays failed", "clusvcadm -d service:job --stopped");
        assertThat(record().state()).isEqualTo(ServiceState.FAILED);
        var enabled = act(another(), ServiceRequest.ENABLE, another(), false);
        assertThat(enabled.result()).isNotEqualTo(ServiceResult.SUCCESS);
        assertThat(enabled.why()).contains("clusvcadm -d service:job");
        assertThat(world.node(owner).running).containsKey(JOB);
        assertThat(world.node(another()).running).doesNotContainKey(JOB);
    }

    @Test
    void aSecondDisableOnAnotherNodeDoesNotOvertakeTheStop() {
        world.durations.put("stop ip:10.0.0.1", Duration.ofSeconds(5));
        world.ask(world.node(owner), new RgRequest.Act(ServiceRequest.DISABLE, JOB, 0, false));
        world.runUntil(world.now().plus(Duration.ofSeconds(1)));
        assertThat(record().state()).isEqualTo(ServiceState.STOPPING);

        var second = act(another(), ServiceRequest.DISABLE, 0, false);

        assertThat(second.why()).contains("stays failed");
        assertThat(record().state()).isEqualTo(ServiceState.FAILED);
        assertThat(record().lastOwner()).isEqualTo(owner);
    }

    @Test
    void onceItCanBeStoppedDisablingItIsEnough() {
        world.stopFailures = 0;
        assertThat(act(another(), ServiceRequest.DISABLE, 0, false).result()).isEqualTo(ServiceResult.SUCCESS);
        assertThat(act(another(), ServiceRequest.ENABLE, another(), false).result()).isEqualTo(ServiceResult.SUCCESS);
        assertThat(world.node(another()).running).containsKey(JOB);
    }

    @Test
    void administratorCanConfirmTheStop() {
        var confirmed = act(another(), ServiceRequest.DISABLE, 0, true);
        assertThat(confirmed.result()).isEqualTo(ServiceResult.WARNING);
        assertThat(confirmed.why()).contains("is disabled on your word").doesNotContain("then run");
        assertThat(record().state()).isEqualTo(ServiceState.DISABLED);
        world.stopFailures = 0;
        assertThat(act(another(), ServiceRequest.ENABLE, another(), false).result()).isEqualTo(ServiceResult.SUCCESS);
    }
}
