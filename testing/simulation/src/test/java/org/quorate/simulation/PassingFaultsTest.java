package org.quorate.simulation;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.testing.Sample;

/** {@code -Dquorate.seeds=N} runs so many seeds, {@code -Dquorate.first=N} from that one on. */
class PassingFaultsTest {
    static LongStream seeds() {
        long first = Long.getLong("quorate.first", 0);
        return LongStream.range(first, first + Sample.of(Long.getLong("quorate.seeds", 64)));
    }

    @ParameterizedTest(name = "{0} --passing")
    @MethodSource("seeds")
    void everyServiceRunsAgainWithoutAnAdministrator(long seed) {
        PassingScenario.of(seed).run(Duration.ofMinutes(Scenario.MINUTES));
    }
}
