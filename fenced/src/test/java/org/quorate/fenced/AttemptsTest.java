package org.quorate.fenced;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.config.ClusterConfig;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.Reason;
import org.quorate.fencing.HoldOff;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.fence.FenceReply;

class AttemptsTest {
    private static final NodeName VICTIM = new NodeName("n3");
    private final Attempts attempts = new Attempts(() -> ClusterConfig.read("""
            <cluster name="c" config_version="1">
              <clusternodes><clusternode name="n3" nodeid="3"><fence>
                <method name="a"><device name="board"/></method>
                <method name="b"><device name="left"/><device name="right"/><device name="left"/></method>
              </fence></clusternode></clusternodes>
              <fencedevices>
                <fencedevice name="board" agent="fence_ilo"/>
                <fencedevice name="left" agent="fence_apc"/><fencedevice name="right" agent="fence_apc"/>
              </fencedevices>
            </cluster>""".getBytes(UTF_8)).config().orElseThrow());

    @Test
    void namesTheDevicesOfTheMethodThatRuns() {
        attempts.follow(new FenceEffect.RunMethod(1, new NodeId(3), VICTIM, 2, 1, Reason.FAILED, HoldOff.NO, false));
        assertThat(attempts.all()).map(FenceReply.Attempt::step)
                .containsExactly("attempt 1 runs method 2 (left, right)");
    }

    @Test
    void tellsTheWholeWaitOfAStartWithoutACommand() {
        attempts.follow(new FenceEffect.Waiting(VICTIM, Duration.ofMillis(268_100), Reason.ABSENT_ON));
        assertThat(attempts.all()).map(FenceReply.Attempt::step)
                .containsExactly("it has power, so its fencing waits about 270 s in all");
    }

    @Test
    void keepsTheAgentsErrorUntilTheNodeIsNoVictim() {
        attempts.follow(new FenceEffect.MethodFailed(VICTIM, 1, "wrong password", 9));
        attempts.follow(new FenceEffect.AllFailed(VICTIM, 1, 9, Duration.ofSeconds(3)));
        assertThat(attempts.all()).containsExactly(new FenceReply.Attempt("n3",
                "attempt 9 failed; the next follows after 3 s", "fence n3 method 1 failed: wrong password"));
        attempts.follow(new FenceEffect.Deferred(VICTIM, new NodeName("n1")));
        assertThat(attempts.all()).map(FenceReply.Attempt::failure).singleElement().asString().contains("password");
        attempts.install(Epoch.NONE);
        assertThat(attempts.all()).isEmpty();
    }

    @Test
    void saysNothingOfAVictimThatAnotherNodeSeesTo() {
        attempts.follow(new FenceEffect.Helpless(VICTIM));
        attempts.follow(new FenceEffect.Deferred(VICTIM, new NodeName("n1")));
        assertThat(attempts.all()).isEmpty();
    }
}
