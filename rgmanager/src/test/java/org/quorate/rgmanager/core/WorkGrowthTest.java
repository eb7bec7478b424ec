package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rgmanager.core.ManyPredictions.FAILURES;
import static org.quorate.rgmanager.core.ManyPredictions.START;

import java.util.Map;
import java.util.function.Supplier;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The core's work grows with the services that an event touches, and not with their square. */
@Tag("system")
@Tag("nightly")
@Tag("part-agents")
class WorkGrowthTest {
    /** Ten for the services, and a half more for the depth of sorted maps. A square makes it nearly 100. */
    private static final double MOST_GROWTH = 15;

    private final StepCounter loader = new StepCounter();

    @Test
    void tenTimesTheServicesTakeAboutTenTimesTheSteps() throws ReflectiveOperationException {
        var few = steps(ManyServices.class, 100);
        var many = steps(ManyServices.class, 1000);

        SoftAssertions.assertSoftly(all -> few.forEach((stage, steps) ->
                all.assertThat((double) many.get(stage) / steps).as("%s: %d steps, then %d", stage, steps,
                        many.get(stage)).isBetween(5.0, MOST_GROWTH)));
    }

    /** The three failures take 2.2 times the steps of a start. A second prediction of each would double that. */
    @Test
    void predictingAllFailuresCostsAFewStarts() throws ReflectiveOperationException {
        var few = steps(ManyPredictions.class, 100);
        var many = steps(ManyPredictions.class, 1000);

        assertThat((double) many.get(FAILURES) / few.get(FAILURES)).isBetween(5.0, MOST_GROWTH);
        assertThat((double) many.get(FAILURES) / many.get(START)).isLessThan(3);
    }

    @SuppressWarnings("unchecked")
    private Map<String, Long> steps(Class<?> work, int services) throws ReflectiveOperationException {
        var life = loader.loadClass(work.getName()).getConstructor(int.class).newInstance(services);
        return ((Supplier<Map<String, Long>>) life).get();
    }
}
