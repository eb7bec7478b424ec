package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * Runs a scenario from many seeds. {@code -Dquorate.seed=N} runs one seed only, {@code -Dquorate.seeds=N} so many of
 * them, {@code -Dquorate.first=N} from that one on.
 */
final class Seeds {
    private static final Duration TIME = Duration.ofMinutes(Scenario.MINUTES);

    private Seeds() {}

    /** Fails with the traces of all seeds that fail. */
    static void check(int count, LongFunction<Simulation> scenario) {
        long only = Long.getLong("quorate.seed", -1);
        long first = only >= 0 ? only : Long.getLong("quorate.first", 0);
        long seeds = only >= 0 ? 1 : Long.getLong("quorate.seeds", count);
        var known = new KnownQuorumDefects();
        var failures = LongStream.range(first, first + seeds).parallel()
                .mapToObj(seed -> failure(known.recordedIn(scenario.apply(seed)))).flatMap(Optional::stream).toList();
        System.out.print(known.report(seeds));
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
