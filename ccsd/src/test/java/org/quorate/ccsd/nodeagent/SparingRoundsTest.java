package org.quorate.ccsd.nodeagent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SparingRoundsTest {
    private final AtomicInteger rounds = new AtomicInteger();

    @Test
    void repeatsTheLastResultOnlyDuringTheRest() {
        var resting = new SparingRounds<Integer>(Duration.ofHours(1));
        var restless = new SparingRounds<Integer>(Duration.ZERO);

        assertThat(resting.recent(rounds::incrementAndGet)).isEqualTo(1);
        assertThat(resting.recent(rounds::incrementAndGet)).isEqualTo(1);
        assertThat(restless.recent(rounds::incrementAndGet)).isEqualTo(2);
        assertThat(restless.recent(rounds::incrementAndGet)).isEqualTo(3);
    }

    @Test
    void aFreshRoundWaitsForTheEndOfTheRest() {
        var rest = Duration.ofMillis(50);
        var sparing = new SparingRounds<Long>(rest);

        long first = sparing.fresh(System::nanoTime);

        assertThat(sparing.fresh(System::nanoTime) - first).isGreaterThanOrEqualTo(rest.toNanos());
    }
}
