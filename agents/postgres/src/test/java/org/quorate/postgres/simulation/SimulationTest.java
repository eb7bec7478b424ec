package org.quorate.postgres.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.testing.Sample;

/**
 * The core of two to four instances with a model of PostgreSQL and its WAL, under random faults. No server is writable
 * without every acknowledged commit, no copy follows or is rewound to a history that is not its own, and when the
 * faults end, a primary and all replicas come back. {@code -Dquorate.first} and {@code -Dquorate.seeds} choose the
 * seeds, and {@code -Dquorate.trace} the lines that a failure shows.
 */
@Tag("part-seeds")
class SimulationTest {
    private static final int SEEDS = Integer.getInteger("quorate.seeds", 50) * Integer.getInteger("quorate.factor", 1);

    @Test
    void noAcknowledgedCommitIsLostAndTheClusterComesBack() {
        run(Long.getLong("quorate.first", 1), Sample.of(SEEDS));
    }

    @Test
    @Tag("nightly")
    @Tag("seeds")
    void theSameWithMoreSeeds() {
        run(Long.getLong("quorate.first", 1) + SEEDS, 3000);
    }

    private static void run(long first, int seeds) {
        long commits = 0;
        long promotions = 0;
        long recoveries = 0;
        var failures = new TreeMap<Long, AssertionError>();
        for (long seed = first; seed < first + seeds; seed++) {
            try {
                var totals = new World(seed).run();
                commits += totals.commits();
                promotions += totals.promotions();
                recoveries += totals.recoveries();
            } catch (AssertionError failure) {
                failures.put(seed, failure);
                System.out.println("seed " + seed + ": " + failure.getCause().getMessage());
            }
        }
        System.out.println(seeds + " seeds, " + promotions + " promotions, " + recoveries + " recoveries in place, "
                + commits + " acknowledged commits");

        assertThat(failures.keySet()).as(() -> failures.firstEntry().getValue().getMessage()).isEmpty();
        assertThat(promotions).isGreaterThanOrEqualTo(seeds);
        assertThat(recoveries).isGreaterThanOrEqualTo(seeds / 10);
    }
}
