package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.quorate.testing.Sample;

/**
 * A scenario and the seeds that it runs with. {@code -Dquorate.seed=N} runs one seed only, {@code -Dquorate.seeds=N} so
 * many of them, {@code -Dquorate.first=N} from that one on.
 */
record Seeds(String name, int usualCount, LongFunction<Simulation> scenario) {
    private static final Duration TIME = Duration.ofMinutes(Scenario.MINUTES);
    private static final Long ONLY = Long.getLong("quorate.seed");

    void checkFirstTwentieth() {
        check(0, Sample.of(Math.ceilDiv(count(), 20)));
    }

    void checkRest() {
        check(Math.ceilDiv(count(), 20), count());
    }

    @Override
    public String toString() {
        return name;
    }

    private long count() {
        return ONLY != null ? 1 : Long.getLong("quorate.seeds", usualCount);
    }

    /** Fails with the traces of all seeds that fail. */
    private void check(long from, long to) {
        long first = ONLY != null ? ONLY : Long.getLong("quorate.first", 0);
        var failures = LongStream.range(first + from, first + to).parallel()
                .mapToObj(seed -> failure(scenario.apply(seed))).flatMap(Optional::stream).toList();
        assertThat(failures).as("seeds that fail").isEmpty();
    }

    private static Optional<String> failure(Simulation simulation) {
        try {
            simulation.run(TIME);
            return Optional.empty();
        } catch (SimulationFailure failure) {
            return Optional.of(failure.getMessage());
        }
    }
}
