package org.quorate.conga.activity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.walk.Journal;
import org.quorate.walk.WalkStep;

class WalksTest {
    private static final Disclosure ALL = new Disclosure(true, UnaryOperator.identity());

    /** A drill of one step, after these entries. */
    private static Journal journal(long id, String entries) {
        var journal = Journal.of("drill", "", List.of(new WalkStep(WalkStep.Kind.MOVE, "a", "service:web")), id);
        for (String entry : entries.split(" ")) {
            switch (entry) {
                case "planned" -> { }
                case "begin" -> journal.begin(0, "", 100);
                case "down" -> journal.down("service:web", "b", 200);
                case "up" -> journal.up("service:web", "a", 300);
                case "abort" -> journal.abort();
                case "over" -> journal.close(500);
                default -> journal.end(0, Journal.Outcome.valueOf(entry), "", 400);
            }
        }
        return journal;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # entries                      | walk        | step      | outage ends
        planned                        | running     | not-taken |
        begin down                     | running     | running   | 0
        begin down up PASSED over      | passed      | passed    | 300
        begin abort                    | cleaning-up | running   |
        begin abort STOPPED over       | aborted     | aborted   |
        begin FAILED                   | cleaning-up | failed    |
        begin down FAILED over         | failed      | failed    | 0
        """)
    void tellsHowFarAWalkHasCome(String entries, String state, String step, Long outageEnd) {
        var walk = Walk.of(journal(1, entries), "", 900, ALL);

        assertThat(walk.summary().state()).isEqualTo(state);
        assertThat(walk.steps().getFirst().state()).isEqualTo(step);
        assertThat(walk.outages()).map(ServiceOutage::endedMs).isEqualTo(Stream.ofNullable(outageEnd).toList());
    }

    /** Each digit is the id of a walk, which is open if a plus follows. */
    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        3+ 1 | 2 1  | 3+ 2 1 | the best informed node was away at the end of one
        2+ 1 | 2 1  | 2 1    | another node has seen the end first
        1    | 2+ 1 | 1      | a node that is cut off has an old copy
        """)
    void joinsTheAnswersOfNodes(String best, String other, String joined, String because) {
        var answers = Stream.of(best, other).map(ids -> Walks.of(Stream.of(ids.split(" "))
                .map(id -> journal(id.charAt(0) - '0', id.endsWith("+") ? "begin" : "over")).toList(), "", 900, ALL));

        assertThat(Walks.joined(answers.toList()).all()).map(one -> one.id() + (one.endedMs() == 0 ? "+" : ""))
                .as(because).containsExactly(joined.split(" "));
    }
}
