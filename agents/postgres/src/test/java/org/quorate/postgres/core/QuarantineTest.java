package org.quorate.postgres.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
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
import org.quorate.postgres.core.step.Step;
import org.quorate.time.Moment;

/** The stopped copy of node a has less WAL than its watermark of generation 3. The primary is b, in generation 5. */
class QuarantineTest {
    private static final Options OPTIONS = new Options("data", "log", Options.Synchronous.ON, Duration.ofSeconds(30),
            List.of(), List.of(), 1000, Duration.ZERO);

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # watermark | mark     | member | follows | because
          replica | 3          | c      | true    | an old copy of a replica catches up
          replica | 3          | a      | false   | the record still counts on the member
          primary | 3          | c      | false   | an administrator may mean to go back to the primary's copy
          primary | 2          | c      | false   | that holds for a copy of an earlier generation too
          primary | 2 restored | c      | true    | a backup has lost its label in an earlier start
          primary | 4          | c      | true    | the copy has followed a later primary, and has not caught up
          primary | 5          | c      | true    | the copy has followed this primary, and has not caught up
          primary | 2 restored | a      | false   | the record still counts on the node with the backup
          primary | 4          | a      | false   | the record still counts on the node that has followed
        """)
    void anOldCopyFollowsUnlessItIsCountedOnOrKept(String role, String mark, String member, boolean follows,
            String because) {
        var steps = start(role, mark, member, Server.Phase.ABSENT);

        assertThat(steps.contains(new Step.WriteMark(Mark.of(5, Mark.Phase.FOLLOWING)))
                || steps.contains(new Step.StartServer(true))).as("%s: %s", because, steps).isEqualTo(follows);
    }

    @ParameterizedTest
    @EnumSource(names = {"RECOVERING", "STANDBY"})
    void theServerOfACopyThatIsHeldIsStopped(Server.Phase phase) {
        assertThat(start("replica", "3", "a", phase)).containsSubsequence(
                new Step.Put(new ClusterView.Value("a", Attribute.STATE, "none")),
                new Step.StopServer(Step.Force.FAST), new Step.Await(false));
    }

    @ParameterizedTest
    @CsvSource({"c, true", "a, false"})
    void aDamagedCopyOfThePrimaryIsRepairedOnceNobodyCountsOnIt(String member, boolean repaired) {
        assertThat(start("primary", "3 damaged", member, Server.Phase.ABSENT, Call.Action.STATUS, "5 primary").stream()
                .anyMatch(Step.AskSource.class::isInstance)).isEqualTo(repaired);
    }

    @Test
    void withoutAPrimaryADamagedCopyAsksForAnotherNodeFirst() {
        assertThat(start("replica", "3 damaged", "a", Server.Phase.ABSENT, Call.Action.STATUS, "").toString())
                .containsSubsequence("damaged WAL", "must take over", "'quorate postgres promote'");
    }

    private static List<Step> start(String role, String mark, String member, Server.Phase phase) {
        return start(role, mark, member, phase, Call.Action.START, "5 primary");
    }

    private static List<Step> start(String role, String mark, String member, Server.Phase phase, Call.Action action,
            String stateOfB) {
        var nodes = List.of("a", "b", "c");
        var view = new ClusterView("a", true, nodes, nodes,
                new PrimaryRecord(5, "7", 15, 5432, 2, 1, "b", List.of(member)),
                List.of(new ClusterView.Value("a", Attribute.WATERMARK, "1 3 1 900 " + role),
                        new ClusterView.Value("b", Attribute.STATE, stateOfB)));
        var data = new Data(Data.Content.DATABASE, new Control("7", 15, Control.State.ARCHIVE_RECOVERY, 1, 400, 500),
                Mark.parse(mark), List.of(Data.Flag.STANDBY_SIGNAL), 1, new TreeMap<>(), 0, List.of(),
                new Inventory.OnDisk(List.of(), 500, "a"));
        var server = new Server(phase, phase != Server.Phase.ABSENT, false, 0, Wiring.DETACHED, Server.Helpers.NONE,
                Server.Checkpoints.NONE, Optional.empty());
        var instance = new Instance(OPTIONS);
        instance.begin(new Call(action, "", 3, Moment.START));
        return instance.next(new Facts(Optional.of(view), data, server, Job.NONE, Optional.empty()), Moment.START);
    }
}
