package org.quorate.fenced;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.NodeName;
import org.quorate.api.fence.FenceReply;
import org.quorate.fenced.core.state.FenceEffect;

class AttemptsTest {
    private static final NodeName VICTIM = new NodeName("n3");
    private final Attempts attempts = new Attempts();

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
