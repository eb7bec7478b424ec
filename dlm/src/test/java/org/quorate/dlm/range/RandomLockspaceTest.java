package org.quorate.dlm.range;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.quorate.testing.Sample;

/** Whole lockspaces at random, from seeds; a failing seed replays exactly. */
class RandomLockspaceTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final int SEEDS = Integer.getInteger("quorate.seeds", 300) * Integer.getInteger("quorate.factor", 1);
    private static final int STEPS = 2000;

    @Test
    void noRangesConflictAndEachRequestGetsItsAnswer() {
        int seeds = Sample.of(SEEDS);
        long grants = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++) {
            grants += run(seed);
        }
        assertThat(grants / seeds).as("grants for each seed").isGreaterThan(20);
    }

    @Test
    void theJudgeNoticesAMemberThatIsDroppedWithoutFencing() {
        assertThatThrownBy(() -> {
            for (int seed = 0; seed < 20; seed++) {
                var lockspace = new SimulatedLockspace(seed);
                steps(lockspace);
                lockspace.dropWithoutFencing();
                steps(lockspace);
            }
        }).hasMessageStartingWith("two owners conflict");
    }

    private static int run(long seed) {
        var lockspace = new SimulatedLockspace(seed);
        try {
            steps(lockspace);
            lockspace.settle();
            steps(lockspace);
            lockspace.settle();
            return lockspace.grants();
        } catch (AssertionError | RuntimeException broken) {
            throw new AssertionError("seed " + seed + ": " + broken.getMessage() + "\n"
                    + String.join("\n", lockspace.lastEvents(Integer.getInteger("quorate.trace", 60))), broken);
        }
    }

    private static void steps(SimulatedLockspace lockspace) {
        for (int step = 0; step < STEPS / 2; step++) {
            lockspace.step();
        }
    }
}
