package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Whole clusters from many seeds, of the configurations that come with the simulator and of others.
 * {@code -Dquorate.seed=N} runs one seed only, {@code -Dquorate.seeds=N} so many of them, {@code -Dquorate.first=N}
 * from that one on.
 */
class SeedsTest {
    private static final Duration TIME = Duration.ofMinutes(Scenario.MINUTES);

    @Test
    void noSeedBreaksAnInvariantAndEveryServiceRunsInTheEnd() {
        assertThat(failures(1000, seed -> Scenario.of(seed))).as("seeds that fail").isEmpty();
    }

    @Test
    void servicesFollowTheirPolicyInAnyConfiguration() {
        assertThat(failures(450, seed -> Scenario.random(seed))).as("seeds that fail").isEmpty();
    }

    @Test
    void norDoesOneWhereOneMemberDecidesAboutAllServices() {
        assertThat(failures(200, seed -> Scenario.central(seed))).as("seeds that fail with --central").isEmpty();
    }

    @Test
    void majoritySurvivesLastingFaults() {
        assertThat(failures(100, Scenario::lasting)).as("seeds that fail with --lasting").isEmpty();
    }

    @Test
    void noSeedBreaksAnInvariantOnMachinesThatAreSlowAndForgetful() {
        assertThat(failures(60, Scenario::worn)).as("seeds that fail with --worn").isEmpty();
    }

    @Test
    void voteCommandsBreakNoInvariant() {
        assertThat(failures(60, Scenario::commanded)).as("seeds that fail with --commanded").isEmpty();
    }

    @Test
    void manualFencingBreaksNoInvariant() {
        assertThat(failures(60, Scenario::manual)).as("seeds that fail with --manual").isEmpty();
    }

    @Test
    void noSeedBreaksAnInvariantWhileCcsdDistributesChangesOfNodesAndServices() {
        assertThat(failures(60, Scenario::updated)).as("seeds that fail with --updated").isEmpty();
    }

    @Test
    void quorumMovesBetweenPartitionsWithoutBreakingAnInvariant() {
        assertThat(failures(100, Scenario::shifting)).as("seeds that fail with --shifting").isEmpty();
    }

    @Test
    void theFirstNodeToMissTwoOthersStaysAMember() {
        assertThat(failure(Scenario.lasting(5_000_066))).isEmpty();
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
        5000110 | fencing a renumbered node releases no lock of a member
        6000794 | fencing a renumbered node settles no other victim
        6000355 | a relocation that waits for a resource does not block an update
        6000601 | a restarted manager remembers how to stop a failed service that was removed
        9000625 | a restarted manager stops a half-stopped service that shares a resource with a failed one
        13000074 | a restarted manager remembers a service that was removed while its start waited
        """)
    void survivesRareCoincidencesWithUpdates(long seed, String rule) {
        assertThat(failure(Scenario.updated(seed))).as(rule).isEmpty();
    }

    @Test
    void disablingARecoveringServiceElsewhereDoesNotHideItsFailedStop() {
        assertThat(failure(Scenario.worn(7_000_180))).isEmpty();
    }

    @Test
    void aNodeThatKeepsRebootingDoesNotHideAHungManager() {
        assertThat(failure(Scenario.lasting(7_000_522))).isEmpty();
    }

    @Test
    void aPassingCheckDoesNotHideAFailedRestartOfASubtree() {
        assertThat(failure(Scenario.random(10_000_257))).isEmpty();
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
        10001076 | restarted nodes respect commanded votes
        14001247 | a joiner respects a lowered quorum until the members have raised it
        14000555 | an earlier fencing does not settle a failure seen in a partition with lower epochs
        """)
    void survivesRareCoincidencesWithCommands(long seed, String rule) {
        assertThat(failure(Scenario.commanded(seed))).as(rule).isEmpty();
    }

    @Test
    void aPreferredNodeWhoseLockPortIsBlockedDrawsNoServices() {
        assertThat(failure(Scenario.lasting(11_000_164))).isEmpty();
    }

    @Test
    void twoNodesWhoseLockPortsAreBlockedCostNoHealthyNode() {
        assertThat(failure(Scenario.lasting(21_000_182))).isEmpty();
    }

    @Test
    void aNodeThatResumesFromAPauseStartsNoFurtherFenceMethod() {
        assertThat(failure(Scenario.central(21_000_824))).isEmpty();
    }

    @Test
    void aRestartedMasterFreesNoLockThatItGrantedInAnotherPartition() {
        assertThat(failure(Scenario.central(23_000_180))).isEmpty();
        assertThat(failure(Scenario.shifting(2172))).isEmpty();
    }

    private static List<String> failures(int many, LongFunction<Simulation> scenario) {
        long only = Long.getLong("quorate.seed", -1);
        long first = only >= 0 ? only : Long.getLong("quorate.first", 0);
        long seeds = only >= 0 ? 1 : Long.getLong("quorate.seeds", many);
        return LongStream.range(first, first + seeds).parallel().mapToObj(seed -> failure(scenario.apply(seed)))
                .filter(message -> !message.isEmpty()).toList();
    }

    private static String failure(Simulation simulation) {
        try {
            simulation.run(TIME);
            return "";
        } catch (SimulationFailure failure) {
            return failure.getMessage();
        }
    }

    @Test
    void theSameSeedGivesTheSameCourseOfEvents() {
        for (long seed = 1; seed <= 8; seed++) {
            assertThat(Scenario.of(seed).run(TIME)).isEqualTo(Scenario.of(seed).run(TIME));
        }
        for (long seed = 1; seed <= 4; seed++) {
            assertThat(Scenario.random(seed).run(TIME)).isEqualTo(Scenario.random(seed).run(TIME));
        }
        assertThat(Scenario.of(1).run(TIME).digest()).isNotEqualTo(Scenario.of(5).run(TIME).digest());
    }

    @Test
    void decisionsIgnoreWallClocks() {
        for (long seed = 1; seed <= 8; seed++) {
            var right = Scenario.of(seed).run(TIME);
            var wrong = Scenario.of(seed).with(site -> site.nodes().forEach(node -> node.clockIsAhead(
                    Duration.ofHours(node.machine().id().number() * 7L - 15)))).run(TIME);
            assertThat(wrong).as("seed %d", seed).isEqualTo(right);
        }
    }
}
