package org.quorate.postgres.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.postgres.CommitHolders;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.ClusterView.Value;
import org.quorate.postgres.core.fact.PrimaryRecord;

class SurveyTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "b", "b c"})
    void thePredictionReadsTheRecordsNodes(String members) {
        var record = PrimaryRecord.parse(("1 7 17 5432 1 1 a " + members).strip()).orElseThrow();

        assertThat(CommitHolders.inRecord(record.text())).contains(new CommitHolders("a", record.members()));
    }

    /** The node b takes over from a. */
    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # members | has told | state of c | bounded
          b c     | a        | replica    | a c | a member has no more than its primary
          b c     | a        | ''         | a   | a stopped member confirms nothing
          b       | a        | replica    | a   | a node outside the record may have any WAL
          b c d   | d        | replica    | d   | a member may have more than another member
        """)
    void onlyThePrimarysPositionBoundsASilentReplica(String members, String told, String state, String bounded,
            String why) {
        var nodes = List.of("a", "b", "c", "d");
        var record = PrimaryRecord.parse("1 7 17 5432 1 1 a " + members).orElseThrow();
        var view = new ClusterView("b", true, nodes, nodes, record,
                List.of(new Value("b", Attribute.STATE, "replica"), new Value("c", Attribute.STATE, state)));
        var survey = new Survey(new TreeMap<>(Map.of(told, 500L)), true, true, List.of());

        assertThat(survey.boundedByGoal(view)).as(why).containsExactly(bounded.split(" "));
    }
}
