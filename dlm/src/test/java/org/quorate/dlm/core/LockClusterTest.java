package org.quorate.dlm.core;

import org.junit.jupiter.api.Test;
import org.quorate.testing.Sample;

/** Whole clusters at random, from seeds; a failing seed replays exactly. */
class LockClusterTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final int SEEDS = Integer.getInteger("quorate.seeds", 50) * Integer.getInteger("quorate.factor", 1);

    @Test
    void threeNodesNeverGrantConflictingLocks() {
        runAll(3, 2, 0);
    }

    @Test
    void fiveNodesNeverGrantConflictingLocks() {
        runAll(5, 3, 1_000_000);
    }

    @Test
    void twoQuorateNodesNeverGrantConflictingLocks() {
        runAll(2, 1, 2_000_000);
    }

    private static void runAll(int size, int quorum, int first) {
        long only = Long.getLong("quorate.seed", -1);
        for (long seed = FIRST_SEED + first; seed < FIRST_SEED + first + Sample.of(SEEDS); seed++) {
            if (only < 0 || seed == only) {
                run(seed, size, quorum);
            }
        }
    }

    private static void run(long seed, int size, int quorum) {
        var cluster = new SimulatedCluster(seed, size, quorum);
        try {
            for (int step = 0; step < 1500; step++) {
                cluster.step();
            }
            cluster.settle();
            cluster.everythingCanBeHad();
        } catch (AssertionError | RuntimeException broken) {
            var trace = cluster.trace();
            int shown = Integer.getInteger("quorate.trace", 60);
            throw new AssertionError("seed " + seed + ": " + broken.getMessage() + "\n"
                    + String.join("\n", trace.subList(Math.max(0, trace.size() - shown), trace.size())), broken);
        }
    }
}
