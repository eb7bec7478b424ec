package org.quorate.fenced.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.fence.MethodTime;

class FencingTimesTest {
    private static final FencePolicy.Node NODE = new FencePolicy.Node(new NodeId(2), new NodeName("node2"), 2, "board",
            false, new TreeMap<>(Map.of(1, "board", 2, "pdu")), List.of(), Optional.empty(), false);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final FencePolicy POLICY = new FencePolicy(SECOND, false, SECOND, SECOND, Optional.empty(), SECOND,
            SECOND, true, false, false, List.of(NODE), List.of());

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # timed fencings, s                    | needs | untimed | because
          other:2                              | 19    | [1, 2]  | a time ends with the method's settings
          board:2                              | 19    | [2]     | the backup is still a guess
          board:2 pdu:4                        | 7     | []      | the slowest method counts, and half as much again
          board:30                             | 46    | [2]     | a board may be slower than the guess
          pdu:1 board:8 board:2 board:2        | 13    | []      | the longest of three counts
          pdu:1 board:8 board:2 board:2 board:4| 7     | []      | an older one is forgotten
        """)
    void needsTheTimeOfTheOrderAndOfSwitching(String timed, int seconds, String untimed, String because) {
        var times = new FencingTimes();
        times.checked(List.of(new MethodTime("node2", "board", 1000), new MethodTime("node2", "pdu", 1000)));
        for (var fencing : timed.split(" ")) {
            var parts = fencing.split(":");
            times.timed(POLICY, new MethodTime("node2", parts[0], 1000 * Long.parseLong(parts[1])), new ArrayList<>());
        }

        assertThat(times.untilOff(NODE)).as(because).isEqualTo(Duration.ofSeconds(seconds));
        assertThat(times.untimed(NODE)).hasToString(untimed);
    }
}
