package org.quorate.qdisk.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/** An interval of 1 s, and a timeout of 4 s. */
class CyclesTest {
    private static Moment at(String millis) {
        return Moment.START.plus(Duration.ofMillis(Long.parseLong(millis)));
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        0-10 1000-1010            | 1010 | a fast disk
        0-10 1000-3700            | 3700 | one slow cycle
        0-1500 2000-3500          | 3500 | two slow cycles add up
        0-10 3500-3510            | 1020 | this node has paused between two cycles
        0-10 1000-4000            |      | an outage
        0-10 1000-fails 2000-2010 |      | an error
        """)
    void tellsHowMuchOfTheTimeoutTheDiskHasTaken(String course, Long millis, String because) {
        var cycles = new Cycles(new NodeId(1), Duration.ofSeconds(4), Moment.START);
        var used = Optional.<Duration>empty();
        for (String cycle : course.split(" ")) {
            var times = cycle.split("-");
            cycles.begin(_ -> StatusBlock.unused(new NodeId(1)), RecordArea.EMPTY, at(times[0]));
            if (times[1].equals("fails")) {
                cycles.failed("I/O error", new ArrayList<>());
            } else {
                used = cycles.timeoutUsed(Duration.ofSeconds(1), at(times[1]));
                cycles.succeeded(at(times[1]), new ArrayList<>());
            }
        }
        assertThat(used).as(because).isEqualTo(Optional.ofNullable(millis).map(Duration::ofMillis));
    }
}
