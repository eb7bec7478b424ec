package org.quorate.conga.luci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.conga.node.NodeStatus;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Evidence;

class TimelineTest {
    @Test
    void recordsAnUpdateOnceWhileTheBestInformedNodeChanges(@TempDir Path folder) throws IOException {
        var timeline = new Timeline(folder.resolve("events.json"));
        timeline.observe(status("n1", 7), List.of(status("n1", 7), status("n2", 7)), 1);
        timeline.observe(status("n1", 8), List.of(status("n1", 8), status("n2", 7)), 2);
        timeline.observe(status("n2", 7), List.of(status("n1", 8), status("n2", 7)), 3);
        timeline.observe(status("n2", 8), List.of(status("n1", 8), status("n2", 8)), 4);

        assertThat(timeline.events()).map(Timeline.Event::state).containsExactly("8", "quorate", "7");
    }

    @ParameterizedTest
    @CsvSource({"offline lost member, offline member", "lost member, offline member",
        "member lost offline, member lost fenced offline", "member offline, member offline"})
    void losesOnlyANodeThatWasThere(String states, String recorded, @TempDir Path folder) throws IOException {
        var timeline = new Timeline(folder.resolve("events.json"));
        for (String state : states.split(" ")) {
            var seen = status("n1", 1, new ClusterStatus.Node("n2", 2, 1, state, false, false, 0, 0, 1, List.of()));
            timeline.observe(seen, List.of(seen), 1);
        }
        assertThat(timeline.events().reversed()).filteredOn(event -> event.kind().equals("node"))
                .map(Timeline.Event::state).containsExactly(recorded.split(" "));
    }

    private static NodeStatus status(String node, int version, ClusterStatus.Node... nodes) {
        return new NodeStatus("alpha", node, version, new ClusterStatus.Quorum(1, true, 2, 2, 2, 0), List.of(nodes),
                true, false, List.of(), List.of(), List.of(), Evidence.NONE);
    }
}
