package org.quorate.postgres.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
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
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Session;
import org.quorate.postgres.core.fact.Standbys;
import org.quorate.postgres.core.fact.Watermark;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.core.step.Step;
import org.quorate.time.Moment;

/** Moments that the simulation meets only in one of a thousand seeds. */
class InstanceTest {
    private static final Options OPTIONS = new Options("data", "log", Options.Synchronous.ON, Duration.ofSeconds(30),
            List.of(), List.of(), 1000, Duration.ZERO);
    private static final Call CHECK = new Call(Call.Action.STATUS, "", 2, Moment.START);

    /** Node a, on timeline 1, in a cluster whose record of generation 2 names it and no member. */
    private static Facts facts(int recordsTimeline, Mark mark, Server.Phase phase, Wiring wiring,
            Session.Replay replay) {
        var nodes = List.of("a", "b");
        var record = new PrimaryRecord(2, "7", 15, 5432, recordsTimeline, 1, "a", List.of());
        var control = new Control("7", 15,
                phase == Server.Phase.PRIMARY ? Control.State.IN_PRODUCTION : Control.State.ARCHIVE_RECOVERY, 1, 0, 0);
        var session = new Session(0, wiring.standbys(), List.of(), replay, Optional.empty());
        return new Facts(Optional.of(new ClusterView("a", true, nodes, nodes, record, List.of())),
                new Data(Data.Content.DATABASE, control, Optional.of(mark), List.of(Data.Flag.STANDBY_SIGNAL), 1,
                        new TreeMap<>(), 0, List.of()),
                new Server(phase, phase != Server.Phase.ABSENT, false, 5432, wiring, Server.Helpers.NONE,
                        Server.Checkpoints.NONE, Optional.of(session)), Job.NONE, Optional.empty());
    }

    private static List<Step> check(Instance instance, Facts facts) {
        instance.begin(CHECK);
        return instance.next(facts, Moment.START);
    }

    @Test
    void aCheckKeepsTheMarkOfAPromotionThatMayStillFinishAndStopsItsServer() {
        var facts = facts(2, Mark.of(1, Mark.Phase.PROMOTING), Server.Phase.STANDBY,
                Wiring.detached(Wiring.Archive.HISTORY), Session.Replay.NONE);

        assertThat(check(new Instance(OPTIONS), facts)).noneMatch(Step.WriteMark.class::isInstance)
                .contains(new Step.StopServer(Step.Force.FAST));
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # generation | oldest | member | state of b | because
          2          | 1      | a      | replica    | the promotion was never stored
          3          | 1      | a      | replica    | the next record still names the copy
          3          | 1      | c      | replica    | the next record does not name the copy
          3          | 3      | c      | replica    | the copy needs a clone, and there is no primary
          4          | 1      | a      | 4 primary  | a later record means another copy of the node
        """)
    void theMarkOfAFailedPromotionGoesOnceTheServerHasStopped(int generation, int oldest, String member, String state,
            String because) {
        var own = facts(1, Mark.of(2, Mark.Phase.PROMOTING), Server.Phase.ABSENT, Wiring.DETACHED, Session.Replay.NONE);
        var record = new PrimaryRecord(generation, "7", 15, 5432, 1, oldest, "b", List.of(member));
        var view = own.view().map(old -> old.with(record).with(new ClusterView.Value("b", Attribute.STATE, state)));

        assertThat(check(new Instance(OPTIONS), new Facts(view, own.data(), own.server(), Job.NONE, Optional.empty())))
                .as(because).containsExactly(new Step.WriteMark(Mark.of(2, Mark.Phase.FOLLOWING)));
    }

    @ParameterizedTest
    @CsvSource({"PROMOTING, 3, STANDBY_SIGNAL", "FORKED, 1, STANDBY_SIGNAL", "PROMOTING, 3, CLONE_REQUEST",
        "FORKED, 1, CLONE_REQUEST"})
    void aCopyWhosePromotionHasFailedGetsAMarkThatShowsAPromotionByHand(Mark.Phase phase, int oldest, Data.Flag flag) {
        var own = facts(1, Mark.of(2, phase), Server.Phase.STANDBY, Wiring.DETACHED, Session.Replay.NONE);
        var view = own.view().map(old -> old.with(new PrimaryRecord(3, "7", 15, 5432, 2, oldest, "b", List.of()))
                .with(new ClusterView.Value("b", Attribute.STATE, "3 primary")));
        var data = new Data(Data.Content.DATABASE, own.data().control(), own.data().mark(), List.of(flag), 1,
                new TreeMap<>(), 0, List.of());

        assertThat(check(new Instance(OPTIONS), new Facts(view, data, own.server(), Job.NONE, Optional.empty())))
                .containsExactly(new Step.WriteMark(Mark.OUTDATED));
    }

    @ParameterizedTest
    @CsvSource({"RUNNING", "SUCCEEDED"})
    void aCopyThatACloneIsReplacingIsNotPromoted(Job.State state) {
        var own = facts(1, Mark.of(2, Mark.Phase.FOLLOWING), Server.Phase.ABSENT, Wiring.DETACHED, Session.Replay.NONE);
        var cloning = new Facts(own.view(), own.data(), own.server(), new Job(Job.Kind.CLONE, state, 2, ""),
                Optional.empty());
        var instance = new Instance(OPTIONS);
        instance.begin(new Call(Call.Action.PROMOTE, "", 2, Moment.START));

        assertThat(instance.next(cloning, Moment.START)).containsExactly(
                new Step.Answer(Step.Result.FAILURE, "cannot promote: a clone is replacing this node's data"));
    }

    @Test
    void aRecordThatLooksStoredIsStoredAgainAfterAFailure() {
        var facts = facts(1, Mark.of(2, Mark.Phase.FOLLOWING), Server.Phase.PRIMARY,
                Wiring.sending(Standbys.NONE, List.of()), Session.Replay.NONE);
        var store = new Step.Store(facts.view().orElseThrow().record());
        var instance = new Instance(OPTIONS);

        assertThat(check(instance, facts)).as("by a new supervisor").contains(store);
        instance.failed(facts, store, "no majority");
        assertThat(check(instance, facts)).contains(store);
        assertThat(check(instance, facts)).doesNotContain(store);
    }

    @ParameterizedTest
    @CsvSource({"PRIMARY, FAILURE", "STOPPING, FAILURE", "ABSENT, SUCCESS"})
    void aDemotionThatBreaksOffFailsWhileTheServerCouldCommit(Server.Phase phase, Step.Result result) {
        var facts = facts(1, Mark.of(2, Mark.Phase.FOLLOWING), phase,
                Wiring.sending(Standbys.NONE, List.of()), Session.Replay.NONE);
        var instance = new Instance(OPTIONS);
        instance.begin(new Call(Call.Action.DEMOTE, "", 2, Moment.START));

        assertThat(instance.failed(facts, new Step.Await(true), "unreadable").result()).isEqualTo(result);
    }

    @Test
    void aWatermarkIsDatedByARunningPrimaryAndKeepsThatDateAtAStop() {
        var mark = Mark.of(2, Mark.Phase.FOLLOWING);
        var wiring = Wiring.sending(Standbys.NONE, List.of());
        var watermarks = new Watermarks();
        var running = facts(1, mark, Server.Phase.PRIMARY, wiring, Session.Replay.NONE);
        var view = running.view().map(old -> old.with(new ClusterView.Value("a", Attribute.STATE, "2 primary"))
                .with(new ClusterView.Value("a", Attribute.WATERMARK, "2 1 1 0 replica 2026-03-01T14:05:00Z")));
        var check = new Round(OPTIONS, CHECK,
                new Facts(view, running.data(), running.server(), Job.NONE, Optional.empty()), Moment.START);
        var stop = new Round(OPTIONS, new Call(Call.Action.STOP, "", 2, Moment.START), new Facts(view, running.data(),
                facts(1, mark, Server.Phase.ABSENT, wiring, Session.Replay.NONE).server(), Job.NONE, Optional.empty()),
                Moment.START);

        watermarks.observe(check);

        assertThat(watermarks.addTo(check.succeed())).hasSize(2)
                .startsWith(new Step.DateWatermark(new Watermark(2, 1, 0, true)));
        assertThat(watermarks.addTo(stop.succeed())).hasSize(2)
                .startsWith(Watermarks.write(stop, "2 2 1 0 primary 2026-03-01T14:05:00Z"));
    }

    @ParameterizedTest
    @CsvSource({"1, 900", "2, 500"})
    void receivedWalCountsOnlyOnTheRecordsTimeline(int recordsTimeline, long reached) {
        var facts = facts(recordsTimeline, Mark.of(2, Mark.Phase.FOLLOWING), Server.Phase.STANDBY, Wiring.DETACHED,
                new Session.Replay(900, 500, Session.Activity.WORKING, false, false));

        assertThat(WalEnd.reached(new Round(OPTIONS, CHECK, facts, Moment.START))).isEqualTo(reached);
    }
}
