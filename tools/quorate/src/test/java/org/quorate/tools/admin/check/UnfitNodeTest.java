package org.quorate.tools.admin.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.event.ClusterEvent.ConfigChanged;
import org.quorate.event.incident.History;
import org.quorate.event.incident.HistoryEvent;
import org.quorate.health.Health;
import org.quorate.health.ProblemKind;
import org.quorate.walk.Journal;
import org.quorate.walk.Journal.Outcome;
import org.quorate.walk.WalkStep;

class UnfitNodeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # the command | drained now | drained in a later version | cause
        FAILED        | a           | a                          | it may be unfit, because its patch has failed: 7
        STOPPED       | a           | a                          | it may be unfit, because its patch was aborted: 7
        PASSED        | a           | a                          | ''
        FAILED        | b           | a                          | ''
        FAILED        | a           | b                          | ''
        """)
    void onlyTheDrainThatAPatchHasLeftGetsItsCause(Outcome outcome, String drained, String later, String cause) {
        var journal = Journal.of("node patch", "", List.of(new WalkStep(WalkStep.Kind.RUN, "a")), 0);
        journal.begin(0, "", 1);
        journal.end(0, outcome, "7", 2);
        var health = new Health(List.of(ProblemKind.MAINTENANCE.ofNode(drained)));
        var since = new History(List.of(new HistoryEvent(3, List.of("a"),
                new ConfigChanged(9, "a", "", "update", List.of(later)))), List.of(), List.of());

        var explained = UnfitNode.in(journal).map(node -> node.explain(health, since)).orElse(health);

        assertThat(explained.problems().getFirst().cause()).isEqualTo(cause);
    }
}
