package org.quorate.conga.activity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.ClusterEvent.WalkChanged;
import org.quorate.event.incident.History;
import org.quorate.event.incident.HistoryEvent;

class TimelineTest {
    /** Each event is the nodes that have recorded it, a word, and a node. Before them, a, b and c have quorum. */
    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        ab lost c, ab LOST c, ab fenced c, ab STARTING a, ab STARTED a, ab joined c \
            | c lost, web unknown c, c fenced, c offline, web starting a, web started a, c member | a failover
        ab lost c, c lost a, c lost b, c inquorate c, ab STARTED a, c STOPPED c \
            | c lost, web started a | the side that is cut off does not speak for the cluster
        a lost b, a lost c, a inquorate a, a STOPPED a \
            | b lost, c lost, inquorate, web stopped | the last node does
        ab left c, c joined c, c inquorate c, abc joined c \
            | c offline, c member | a node that starts has no quorum until it has joined
        ab lost c, ab rejoined c, ab joined c | c lost, c member | a node that returns in time is not fenced
        abc FAILED a, abc START_FAILED a, abc FROZEN a, abc STOP_FAILED a \
            | web recovering a, web failed a | a state stands once
        abc began a, abc drain c, ab left c, ab drain c, ab joined c, abc resume c, abc finished a \
            | patch running, 2, c drained, c offline, c drained, 3, c member, patch finished | a patch with a reboot
        abc drain c, ab left c, ab resume c | 2, c drained, c offline, 3 | a node that is away stays so
        """)
    void hasTheStatesOfTheWorkingCluster(String recorded, String states, String because) {
        var events = new ArrayList<>(List.of(new HistoryEvent(0, List.of("a", "b", "c"),
                new ClusterEvent.QuorumChanged(true, 3, 2, List.of("a", "b", "c"), 1))));
        for (String line : recorded.split(", ")) {
            var words = line.split(" ");
            events.add(new HistoryEvent(events.size() * 100L, List.of(words[0].split("")),
                    event(words[1], words[2], words[0].length() > 1)));
        }

        assertThat(Timeline.of(History.of(events, List.of())).reversed()).filteredOn(one -> one.atMs() > 0)
                .map(one -> String.join(" ", one.subject(), one.state(), one.node()).strip()).as(because)
                .containsExactly(states.split(", "));
    }

    private static ClusterEvent event(String word, String node, boolean quorate) {
        return switch (word) {
            case "lost" -> new ClusterEvent.NodeLost(node, 2, quorate);
            case "left" -> new ClusterEvent.NodeLeft(node, 2);
            case "joined" -> new ClusterEvent.NodeJoined(node, 3);
            case "fenced" -> new ClusterEvent.NodeFenced(node, "agent", "a", 2);
            case "rejoined" -> new ClusterEvent.NodeFenced(node, ClusterEvent.NodeFenced.REJOINED, "a", 2);
            case "inquorate" -> new ClusterEvent.QuorumChanged(false, 1, 2, List.of(node), 2);
            case "drain" -> new ClusterEvent.ConfigChanged(2, "a", "root", "update", List.of(node));
            case "resume" -> new ClusterEvent.ConfigChanged(3, "a", "root", "update", List.of());
            case "began" -> new WalkChanged("patch", WalkChanged.Stage.BEGAN, "", "", "root");
            case "finished" -> new WalkChanged("patch", WalkChanged.Stage.FINISHED, "", "", "root");
            default -> new ServiceChanged("web", ServiceChanged.Step.valueOf(word), node, false, 1, "");
        };
    }
}
