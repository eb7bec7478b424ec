package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** As {@link SeedsTest}, where services are renamed, taken apart, frozen and removed all the time. */
class RearrangedTest {
    @Test
    void rearrangedServicesEndUpRunningExactlyOnce() {
        long first = Long.getLong("quorate.first", 0);
        long seeds = Long.getLong("quorate.seeds", 16);
        assertThat(LongStream.range(first, first + seeds).parallel().mapToObj(RearrangedTest::failure)
                .filter(message -> !message.isEmpty()).toList()).as("seeds that fail").isEmpty();
    }

    @Test
    void doesNotRestartARemovedServiceWhoseCheckFailsAfterUnfreezing() {
        assertThat(failure(5_000_292)).isEmpty();
    }

    @Test
    void remembersARemovedServiceAcrossTwoRestartsOfItsManager() {
        assertThat(failure(10_000_654)).isEmpty();
    }

    private static String failure(long seed) {
        try {
            Rearranged.of(seed).run(Duration.ofMinutes(Scenario.MINUTES));
            return "";
        } catch (SimulationFailure failure) {
            return failure.getMessage();
        }
    }
}
