package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Whole clusters from many seeds. Any change to a core shifts every run, so a seed that has found a bug does not keep
 * it fixed: write a scripted case for it.
 */
class SeedsTest {
    private static final Duration TIME = Duration.ofMinutes(Scenario.MINUTES);

    @Test
    void commonFaultsBreakNoInvariant() {
        Seeds.check(1000, Scenario::of);
    }

    @Test
    void servicesFollowTheirPolicyInAnyConfiguration() {
        Seeds.check(450, Scenario::random);
    }

    @Test
    void centralProcessingBreaksNoInvariant() {
        Seeds.check(200, Scenario::central);
    }

    @Test
    void majoritySurvivesLastingFaults() {
        Seeds.check(100, Scenario::lasting);
    }

    @Test
    void slowMachinesAndLostFilesBreakNoInvariant() {
        Seeds.check(60, Scenario::worn);
    }

    @Test
    void voteCommandsBreakNoInvariant() {
        Seeds.check(60, Scenario::commanded);
    }

    @Test
    void manualFencingBreaksNoInvariant() {
        Seeds.check(60, Scenario::manual);
    }

    @Test
    void liveUpdatesBreakNoInvariant() {
        Seeds.check(60, Scenario::updated);
    }

    @Test
    void shiftingQuorumBreaksNoInvariant() {
        Seeds.check(100, Scenario::shifting);
    }

    @Test
    void rearrangedServicesEndUpRunningExactlyOnce() {
        Seeds.check(16, Rearranged::of);
    }

    @Test
    void quorumDiskFaultsBreakNoInvariant() {
        Seeds.check(60, QuorumDiskScenario::of);
    }

    @Test
    void sameSeedGivesSameRun() {
        for (long seed = 1; seed <= 7; seed++) {
            assertThat(Scenario.of(seed).run(TIME)).isEqualTo(Scenario.of(seed).run(TIME));
        }
        for (long seed = 1; seed <= 4; seed++) {
            assertThat(Scenario.random(seed).run(TIME)).isEqualTo(Scenario.random(seed).run(TIME));
        }
        assertThat(Scenario.of(1).run(TIME).digest()).isNotEqualTo(Scenario.of(5).run(TIME).digest());
    }

    @Test
    void decisionsIgnoreWallClocks() {
        for (long seed = 1; seed <= 7; seed++) {
            var right = Scenario.of(seed).run(TIME);
            var wrong = Scenario.of(seed).with(site -> site.nodes().forEach(node -> node.clockIsAhead(
                    Duration.ofHours(node.machine().id().number() * 7L - 15)))).run(TIME);
            assertThat(wrong).as("seed %d", seed).isEqualTo(right);
        }
    }
}
