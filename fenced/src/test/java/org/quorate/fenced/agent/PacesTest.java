package org.quorate.fenced.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.fencing.Pace;
import org.quorate.fencing.StatusCheck.Answer;
import org.quorate.fencing.StatusCheck.State;

class PacesTest {
    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # methods | round | test    | order, s | pace    | because
          1       | 1     | ON      | 1        | PATIENT | nothing else could fence the node
          1       | 1     |         | 0        | PATIENT | nor if the device is untested
          2       | 1     | ON      | 1        | HURRIED | a fast device that does not answer is probably dead
          2       | 2     | ON      | 1        | PATIENT | the backup has failed too
          2       | 1     | ON      | 24       | PATIENT | the device is known to be slow
          1       | 3     | UNKNOWN | 6        | HURRIED | another member may reach it
          1       | 4     | UNKNOWN | 6        | PATIENT | the other members take turns by now
        """)
    void anAttemptHurriesOnlyIfAnotherWayWaits(int count, int round, State test, int seconds, Pace pace,
            String because) {
        var methods = IntStream.range(0, count).mapToObj(at -> new FenceMethod("", List.of(
                new FenceDevice("device" + at, "fence_x", List.of(), List.of())))).toList();
        var tested = test == null ? List.<Answer>of()
                : List.of(new Answer(methods.getFirst().devices().getFirst(), test, Duration.ofSeconds(seconds), ""));

        assertThat(Paces.of(methods, 1, round, tested)).as(because).isEqualTo(pace);
    }
}
