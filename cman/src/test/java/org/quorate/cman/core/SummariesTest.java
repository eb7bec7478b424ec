package org.quorate.cman.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.state.MembershipEffect.Multicast;
import org.quorate.cman.core.state.MembershipEffect.SendTo;

/** Reports travel whole only to those who may lack their large parts. */
class SummariesTest {
    private static final int NODES = 9;

    private final SimulatedCluster cluster = new SimulatedCluster();

    @Test
    void aFailureNeedsNoWholeReport() {
        start(1, NODES, NodeReport.RULES);
        view(NODES);
        cluster.told();

        cluster.crash(NODES);
        view(NODES - 1);

        assertThat(sent()).containsOnlyKeys("all Summary");
        assertEpochOf(NODES - 1);
    }

    @Test
    void aNewNodeGetsEachReportWhole() {
        start(1, NODES - 1, NodeReport.RULES);
        view(NODES - 1);
        cluster.told();

        start(NODES, NODES, NodeReport.RULES);
        view(NODES);

        assertThat(sent()).containsEntry("all Info", 1L).containsEntry("all Summary", NODES - 1L);
        assertEpochOf(NODES);
    }

    /** The last node has known all others in an earlier view, but has missed an epoch. */
    @Test
    void anUnknownStateIsAskedOfOneSender() {
        start(1, NODES, NodeReport.RULES);
        view(NODES);
        cluster.view(IntStream.rangeClosed(1, NODES - 1).boxed().toList());
        cluster.settle();
        cluster.told();

        view(NODES);

        var asked = cluster.told().stream().filter(one -> one.node() == NODES
                && one.effect() instanceof SendTo(_, CmanMessage.AskInfo _));
        assertThat(asked).hasSize(1);
        assertEpochOf(NODES);
    }

    @Test
    void besideTheLastReleaseReportsAreSummaries() {
        start(1, 1, NodeReport.LAST_RELEASE);
        start(2, NODES, NodeReport.RULES);
        view(NODES);
        cluster.told();

        cluster.crash(NODES);
        view(NODES - 1);

        assertThat(sent()).containsKey("all Summary").doesNotContainKey("all Info");
        assertEpochOf(NODES - 1);
    }

    private void start(int first, int last, int rules) {
        IntStream.rangeClosed(first, last).forEach(node -> cluster.start(node, node, "test",
                SimulatedCluster.settings(1, NODES, settings -> settings), 0, 0, rules));
    }

    private void view(int members) {
        cluster.view(IntStream.rangeClosed(1, members).boxed().toList());
        cluster.settle();
    }

    private void assertEpochOf(int members) {
        assertThat(IntStream.rangeClosed(1, members).mapToObj(node -> cluster.node(node).membership.epoch()))
                .allSatisfy(epoch -> assertThat(epoch.members()).hasSize(members));
    }

    /** The number of reports, summaries and questions for them, by receiver and kind. */
    private Map<String, Long> sent() {
        return cluster.told().stream().map(one -> switch (one.effect()) {
            case Multicast(var message) -> "all " + message.getClass().getSimpleName();
            case SendTo(_, var message) -> "one " + message.getClass().getSimpleName();
            default -> "";
        }).filter(kind -> kind.endsWith("Info") || kind.endsWith("Summary"))
                .collect(Collectors.groupingBy(kind -> kind, Collectors.counting()));
    }
}
