package org.quorate.postgres.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Facts;
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Trials;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.core.proof.Commits;
import org.quorate.postgres.core.proof.Comparison;
import org.quorate.postgres.core.proof.Confirmations;
import org.quorate.postgres.core.proof.Evidence;
import org.quorate.time.Moment;

/** Node a has left the history of b at 500. Its first own commit ends at 600 on timeline 2, its last is of 60 s. */
class ProofTest {
    private static final Commits OWN = new Commits(111, Instant.ofEpochSecond(50), Instant.ofEpochSecond(60));

    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # notes | never_synchronous | order at | order s | kept | because
          2 599 | c |     |    | false | all its commits were still waiting
          2 600 | c |     |    | true  | a replica has confirmed the first
          2 all | c |     |    | true  | its commits waited for nobody
          1 0   | c |     |    | true  | it has received them, and may have confirmed them
          1 0   | a |     |    | false | it confirms no commits
          2 all | a |     |    | true  | it has written them itself
          2 all | c | 500 | 61 | false | an order has given them up
          2 all | c | 500 | 59 | true  | it has committed since that order
          2 all | c | 499 | 61 | true  | that order was about an earlier fork
        """)
    void aCopyIsKeptUnlessItsCommitsWereNeverAcknowledgedOrAreGivenUp(String notes, String neverSynchronous,
            Long orderAt, Long orderSeconds, boolean kept, String because) {
        var order = Optional.ofNullable(orderAt)
                .map(position -> new Comparison.Order(position, Instant.ofEpochSecond(orderSeconds)));

        assertThat(objection(notes, neverSynchronous, order).isPresent()).as(because).isEqualTo(kept);
    }

    @Test
    void theMessageCountsTheCommitsOfBothSides() {
        assertThat(objection("", "c", Optional.empty())).hasValue("data is kept, because it may have acknowledged"
                + " commits that the primary lacks: after the fork at 0/1F4, a has 111 commits from"
                + " 1970-01-01T00:00:50Z to 1970-01-01T00:01:00Z, and b has 1 commit of 1970-01-01T00:02:00Z; save"
                + " what you need, and then 'quorate postgres clone' replaces this copy");
    }

    private static Optional<String> objection(String notes, String neverSynchronous,
            Optional<Comparison.Order> order) {
        var options = new Options("data", "log", Options.Synchronous.ON, Duration.ZERO, List.of(),
                List.of(neverSynchronous), 0, Duration.ZERO);
        var view = new ClusterView("a", true, List.of(), List.of(),
                new PrimaryRecord(5, "7", 15, 5432, 3, 1, "b", List.of()), List.of());
        var server = new Server(Server.Phase.ABSENT, false, false, 0, Wiring.DETACHED, Server.Helpers.NONE,
                Server.Checkpoints.NONE, Optional.empty());
        var facts = new Facts(Optional.of(view), Data.of(Data.Content.DATABASE, List.of()), server, Job.NONE,
                Optional.empty(), Trials.NONE, Optional.empty(),
                new Evidence(Confirmations.parse("1\n" + notes), 0, false, Optional.empty(), Optional.empty()));
        return Proof.objection(new Round(options, new Call(Call.Action.STATUS, "", 2, Moment.START), facts,
                Moment.START), new Comparison(500, false, List.of(new Comparison.Tail(2, OWN, 600, true)),
                Commits.at(Instant.ofEpochSecond(120)), true, order));
    }
}
