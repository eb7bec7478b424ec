package org.quorate.simulation;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Whole clusters from many seeds. Any change to a core shifts every run, so a seed that has found a bug does not keep
 * it fixed: write a scripted case for it. {@link Seeds} explains {@code -Dquorate.first} and the other options.
 */
@Tag("part-seeds")
class SeedsTest {
    static final List<Seeds> SCENARIOS = List.of(
            new Seeds("common faults", 1000, Scenario::of),
            new Seeds("random configurations", 450, Scenario::random),
            new Seeds("central processing", 200, Scenario::central),
            new Seeds("lasting faults of a minority", 100, Scenario::lasting),
            new Seeds("slow machines and lost files", 60, Scenario::worn),
            new Seeds("paused daemons and failing launches", 200, SlowScenario::of),
            new Seeds("vote commands", 60, Scenario::commanded),
            new Seeds("last node standing", 60, Scenario::standing),
            new Seeds("rolling upgrades", 60, Scenario::upgrading),
            new Seeds("manual fencing", 60, Scenario::manual),
            new Seeds("a pair with slow devices", 200, PairScenario::of),
            new Seeds("live updates", 60, Scenario::updated),
            new Seeds("eleven nodes", 10, Scenario::large),
            new Seeds("shifting quorum", 100, Scenario::shifting),
            new Seeds("rearranged services", 16, Rearranged::of),
            new Seeds("quorum disk faults", 60, QuorumDiskScenario::of),
            new Seeds("watchdogs", 40, WatchdogScenario::of),
            new Seeds("storage fencing", 40, StorageScenario::of),
            new Seeds("orderly shutdowns and stalled disks", 60, WatchdogScenario::orderly),
            new Seeds("arbiter and two links", 20, RedundancyScenario::amongOthers),
            new Seeds("replicated services", 60, ReplicatedScenario::of),
            new Seeds("stored values", 60, StoredValuesScenario::of),
            new Seeds("forced starts", 60, ForcedStartsScenario::of),
            new Seeds("wrong records", 60, WrongRecordsScenario::of),
            new Seeds("rules and orders", 100, RulesScenario::of),
            new Seeds("hands off", 60, HandsOffScenario::of),
            new Seeds("work by hand", 160, ByHandScenario::of),
            new Seeds("namesakes and lying scripts", 80, NamesakesScenario::of),
            new Seeds("stops that return early", 40, Scenario::sloppy),
            new Seeds("a soft drain", 40, SoftDrainScenario::of),
            new Seeds("failing health checks", 24, HealthScenario::of),
            new Seeds("planned moves", 200, MovesScenario::of),
            new Seeds("cluster file systems", 100, FileSystemsScenario::of),
            new Seeds("redundancy alone", 8, RedundancyScenario::alone));

    @ParameterizedTest(name = "{0}")
    @FieldSource("SCENARIOS")
    void firstSeedsBreakNoInvariant(Seeds seeds) {
        seeds.checkFirstTwentieth();
    }

    @Tag("system")
    @Tag("nightly")
    @Tag("seeds")
    @ParameterizedTest(name = "{0}")
    @FieldSource("SCENARIOS")
    void remainingSeedsBreakNoInvariant(Seeds seeds) {
        seeds.checkRest();
    }
}
