package org.quorate.postgres.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Control;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Facts;
import org.quorate.postgres.core.fact.Inventory;
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.time.Moment;

/** The stopped copy of node a, whose WAL ends at 500 on timeline 2. The record has generation 5 and that timeline. */
class FlawTest {
    private static final Options OPTIONS = new Options("data", "log", Options.Synchronous.ON, Duration.ofSeconds(30),
            List.of(), List.of(), 1000, Duration.ZERO);

    @ParameterizedTest(name = "{6}")
    @CsvSource(delimiter = '|', textBlock = """
        # primary | mark | watermark   | state of b | owner | flaw     | because
          a | 5          | 1 5 2 500 primary | 5 500 | a    |          | nothing has happened
          a | 5          | ''                | ''    | ''   |          | release 0.5.0 has left no evidence
          a | 5          | 1 5 2 400 primary | ''    | a    |          | a crash leaves the watermark behind
          b | 5          | 1 4 1 900 primary | ''    | a    |          | it was rewound since
          a | 5          | 1 5 2 501 primary | ''    | a    | REPLACED | the primary has had more WAL
          b | 5          | 1 5 2 501 replica | ''    | a    | REPLACED | the member has had more WAL
          b | 5          | 1 5 3 100 replica | ''    | a    | REPLACED | it has had a later timeline
          a | 4          | 1 5 2 500 primary | ''    | a    | REPLACED | it has had a later mark
          a | 5          | 1 2 2 900 primary | ''    | a    |          | a later order has chosen this history
          a | 5          | 3 5 2 900 primary | ''    | a    |          | the watermark has an unknown format
          a | 5 | 2 5 2 501 primary 2026-03-01T14:05:00Z | '' | a | REPLACED | one with a date counts alike
          a | 5          | ''                | 5 501 | a    | REPLACED | a member has more than its primary
          b | 5          | ''                | 5 501 | a    |          | a member may have less than its primary
          a | 5          | ''                | 4 501 | a    |          | that position is of another generation
          b | 5          | ''                | ''    | b    | REPLACED | it is the directory of another node
          b | 5          | ''                | ''    | old  |          | the node has been renamed
          b | 5 diverged | ''                | ''    | a    | DIVERGED | the primary has contradicted it
          b | 2 diverged | ''                | ''    | a    |          | a later order has given that history up
        """)
    void aCopyIsJudgedByTheEvidence(String primary, String mark, String watermark, String state, String owner,
            Flaw.Kind flaw, String because) {
        var nodes = List.of("a", "b");
        var record = new PrimaryRecord(5, "7", 15, 5432, 2, 3, primary, List.of(primary.equals("a") ? "b" : "a"));
        var view = new ClusterView("a", true, nodes, nodes, record,
                List.of(new ClusterView.Value("a", Attribute.WATERMARK, watermark),
                        new ClusterView.Value("b", Attribute.STATE, state)));
        var data = new Data(Data.Content.DATABASE, new Control("7", 15, Control.State.SHUT_DOWN, 2, 400, 500),
                Mark.parse(mark), List.of(Data.Flag.STANDBY_SIGNAL), 2, new TreeMap<>(), 0, List.of(),
                new Inventory.OnDisk(List.of(), 500, owner));
        var server = new Server(Server.Phase.ABSENT, false, false, 0, Wiring.DETACHED, Server.Helpers.NONE,
                Server.Checkpoints.NONE, Optional.empty());

        var copy = Copy.of(new Round(OPTIONS, new Call(Call.Action.START, "", 2, Moment.START),
                new Facts(Optional.of(view), data, server, Job.NONE, Optional.empty()), Moment.START));

        assertThat(copy.flaw().map(Flaw::kind)).as(because).isEqualTo(Optional.ofNullable(flaw));
        assertThat(copy.isListed() && copy.flaw().isPresent()).isFalse();
    }
}
