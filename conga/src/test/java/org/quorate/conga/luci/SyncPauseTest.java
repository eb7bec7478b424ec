package org.quorate.conga.luci;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.conga.node.NodeStatus;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Evidence;

class SyncPauseTest {
    private static NodeStatus status(String members, boolean quorate, boolean known) {
        var nodes = Stream.of(members.split(" ")).map(name -> new ClusterStatus.Node(name, 1, 1,
                "member", true, false, 1, 0, 0, List.of())).toList();
        return new NodeStatus("c", "a", 1, new ClusterStatus.Quorum(1, quorate, 2, 2, 3, 0), nodes, known, false,
                List.of(), List.of(), List.of(), Evidence.NONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # next members | quorate | services known | held back
        a b c          | true    | false          | true
        a b c          | true    | true           | false
        a c            | true    | false          | false
        a b            | false   | false          | false
        """)
    void onlyTheSyncAfterAJoinIsHeldBack(String members, boolean quorate, boolean known, boolean held) {
        assertThat(new SyncPause(() -> { }).holdsBack(status("a b", true, true), status(members, quorate, known)))
                .isEqualTo(held);
    }
}
