package org.quorate.simulation.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.quorate.testing.Sample;

/** From two to five nodes, any fault at any step, from seeds. */
class RandomUpdateRunsTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final int SEEDS = Integer.getInteger("quorate.updates", 300);
    private static final int LATEST = 160;

    @Test
    void allNodesConvergeOnOneVersion() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + Sample.of(SEEDS); seed++) {
            var chance = new SplittableRandom(seed);
            List<String> trace = new ArrayList<>();
            int nodes = 2 + chance.nextInt(4);
            byte[] file = nodes == 2 && seed % 2 == 0 ? Fixture.twoNodes() : Fixture.nodes(nodes);
            var course = new UpdateRun(seed, file, trace::add)
                    .inject(UpdateFault.values()[chance.nextInt(UpdateFault.values().length)], chance.nextInt(LATEST));
            if (chance.nextBoolean()) {
                course.twoAtOnce();
            }
            var wrong = course.run();
            var whole = "seed " + seed + "\n" + String.join("\n", trace);
            assertThat(wrong).as(whole).isEmpty();
        }
    }
}
