package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.testing.Sample;

/** A seed alone decides what happens in a run. */
class DeterminismTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final Duration TIME = Duration.ofMinutes(Scenario.MINUTES);

    @Test
    void sameSeedGivesSameRun() {
        for (long seed = FIRST_SEED + 1; seed <= FIRST_SEED + Sample.of(7); seed++) {
            assertThat(Scenario.of(seed).run(TIME)).isEqualTo(Scenario.of(seed).run(TIME));
        }
        for (long seed = FIRST_SEED + 1; seed <= FIRST_SEED + Sample.of(4); seed++) {
            assertThat(Scenario.random(seed).run(TIME)).isEqualTo(Scenario.random(seed).run(TIME));
        }
        assertThat(Scenario.of(1).run(TIME).digest()).isNotEqualTo(Scenario.of(5).run(TIME).digest());
    }

    @Test
    void decisionsIgnoreWallClocks() {
        for (long seed = FIRST_SEED + 1; seed <= FIRST_SEED + Sample.of(7); seed++) {
            var right = Scenario.of(seed).run(TIME);
            var wrong = Scenario.of(seed).with(site -> site.nodes().forEach(node -> node.clockIsAhead(
                    Duration.ofHours(node.machine().id().number() * 7L - 15)))).run(TIME);
            assertThat(wrong).as("seed %d", seed).isEqualTo(right);
        }
    }
}
