package org.quorate.postgres.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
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
import org.quorate.postgres.core.fact.Standbys;
import org.quorate.postgres.core.fact.Trials;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.core.proof.Commits;
import org.quorate.postgres.core.proof.Confirmations;
import org.quorate.postgres.core.proof.Evidence;
import org.quorate.postgres.core.proof.WalScan;
import org.quorate.postgres.core.step.Step;
import org.quorate.time.Moment;

class RecoveryTest {
    private static final Options OPTIONS = new Options("data", "log", Options.Synchronous.ON, Duration.ofSeconds(30),
            List.of(), List.of(), 1000, Duration.ZERO);
    private static final Wiring WIRING = Wiring.sending(Standbys.of(List.of("b")), List.of("quorate_b"));

    private final Instance instance = new Instance(OPTIONS);

    @ParameterizedTest(name = "{7}")
    @CsvSource(delimiter = '|', textBlock = """
        # last call | quorate | state of b | age s | WAL MB | room MB | in place | because
          PROMOTE   | true    | replica    | 0     | 128    | 1000    | true     | there is little to replay
          PROMOTE   | true    | replica    | 0     | 129    | 1000    | false    | a replica is ready sooner
          PROMOTE   | true    | replica    | 0     | 1      | 8       | false    | a full disk would crash it again
          PROMOTE   | true    | replica    | 6     | 1      | 1000    | false    | the service has been paused
          PROMOTE   | true    | 2 manual   | 0     | 1      | 1000    | false    | another node was promoted by hand
          PROMOTE   | false   | replica    | 0     | 1      | 1000    | false    | the others may have a new primary
          DEMOTE    | true    | replica    | 0     | 1      | 1000    | false    | its state has outlasted its role
        """)
    void aCrashedPrimaryRecoversInPlaceOnlyIfThatIsQuickAndSafe(Call.Action last, boolean quorate, String other,
            int age, long wal, long room, boolean inPlace, String because) {
        instance.begin(new Call(Call.Action.PROMOTE, "", 2, Moment.START));
        instance.begin(new Call(last, "", 2, Moment.START));

        assertRecovers(crashed(quorate, other, age, wal << 20, room << 20), Moment.START, inPlace);
    }

    @ParameterizedTest
    @CsvSource({"299, false", "300, true"})
    void aSecondCrashFailsOverWithinFiveMinutes(int seconds, boolean inPlace) {
        var facts = crashed(true, "replica", 0, 0, 1L << 30);
        instance.begin(new Call(Call.Action.PROMOTE, "", 2, Moment.START));
        assertRecovers(facts, Moment.START, true);

        assertRecovers(facts, Moment.START.plus(Duration.ofSeconds(seconds)), inPlace);
    }

    @Test
    void theRolePortNamesNoWriterUntilTheRecoveryIsComplete() {
        var facts = crashed(true, "replica", 0, 0, 1L << 30);
        var server = new Server(Server.Phase.RECOVERING, true, false, 5432, WIRING, Server.Helpers.NONE,
                Server.Checkpoints.NONE, Optional.empty());

        assertThat(List.of(facts, new Facts(facts.view(), facts.data(), server, Job.NONE, Optional.empty())))
                .extracting(instance::role).containsOnly(Instance.Role.NONE);
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # stranded | b has | in place | marked | because
          0        | 900   | true     | false  | the replay reaches all that the member has
          0        | 940   | true     | false  | the member has only the same half of a record
          0        | 941   | false    | true   | the member has WAL that the replay does not reach
          0        |       | false    | false  | the member does not answer
          1        | 900   | false    | false  | there is a commit behind the damage
        """)
    void theReplayMustReachAllThatIsKnownToBeCommitted(int stranded, Long received, boolean inPlace, boolean marked,
            String because) {
        var facts = withEvidence(crashed(true, "replica", 0, 1000, 1L << 30),
                new WalScan(900, 940, new Commits(stranded, Instant.EPOCH, Instant.EPOCH), false),
                Optional.of(received == null ? Map.of() : Map.of("b", received)));
        instance.begin(new Call(Call.Action.PROMOTE, "", 2, Moment.START));

        var steps = assertRecovers(facts, Moment.START, inPlace);

        assertThat(steps.contains(new Step.WriteMark(Mark.of(2, Mark.Phase.DAMAGED)))).as(because).isEqualTo(marked);
    }

    private List<Step> assertRecovers(Facts facts, Moment now, boolean inPlace) {
        instance.begin(new Call(Call.Action.STATUS, "", 2, now));
        var steps = instance.next(facts, now);
        if (inPlace) {
            assertThat(steps).startsWith(new Step.WriteMark(Mark.of(2, Mark.Phase.PROMOTING)),
                    new Step.RecoverServer(WIRING));
        } else {
            assertThat(steps).noneMatch(Step.RecoverServer.class::isInstance)
                    .endsWith(new Step.Answer(Step.Result.FAILURE, "the server has exited"));
        }
        return steps;
    }

    /** Node a is the primary of generation 2, and b its member. */
    private static Facts crashed(boolean quorate, String stateOfB, int age, long walBytes, long freeBytes) {
        var nodes = List.of("a", "b");
        var view = new ClusterView("a", quorate, nodes, nodes,
                new PrimaryRecord(2, "7", 15, 5432, 1, 1, "a", List.of("b")),
                List.of(new ClusterView.Value("a", Attribute.STATE, "2 primary"),
                        new ClusterView.Value("b", Attribute.STATE, stateOfB)));
        var data = new Data(Data.Content.DATABASE, new Control("7", 15, Control.State.IN_PRODUCTION, 1, 0, 0),
                Optional.of(Mark.of(2, Mark.Phase.FOLLOWING)), List.of(Data.Flag.STANDBY_SIGNAL), 1, new TreeMap<>(), 0,
                List.of(), new Inventory.OnDisk(List.of(new Inventory.Part(Inventory.Kind.WAL, "/wal",
                        Inventory.Condition.WHOLE, freeBytes, 1L << 30)), walBytes, "a"));
        var server = new Server(Server.Phase.ABSENT, true, false, 0, WIRING, Server.Helpers.NONE,
                Server.Checkpoints.NONE, Optional.empty(), Optional.of(Duration.ofSeconds(age)));
        return withEvidence(new Facts(Optional.of(view), data, server, Job.NONE, Optional.empty()),
                new WalScan(walBytes, walBytes, Commits.NONE, false), Optional.of(Map.of("b", walBytes)));
    }

    private static Facts withEvidence(Facts facts, WalScan scan, Optional<Map<String, Long>> received) {
        return new Facts(facts.view(), facts.data(), facts.server(), Job.NONE, Optional.empty(), Trials.NONE,
                Optional.empty(), new Evidence(Confirmations.NONE, 0, false, Optional.of(scan),
                        received.map(TreeMap::new)));
    }
}
