package org.quorate.postgres.core;

import java.util.Optional;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.Server.Phase;
import org.quorate.postgres.core.fact.Upkeep;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.core.step.Step;

/** The checks of an instance that is not the primary: it follows one, or takes part in the election of the next. */
final class Replica {
    private final Shutdown shutdown;
    private final Repairs repairs;
    private final Following following;
    private final Quarantine quarantine;
    /** Whether another node's promotion has been announced since this one last had a server. */
    private boolean yielded;

    Replica(Shutdown shutdown, Findings findings) {
        this.shutdown = shutdown;
        repairs = new Repairs(shutdown);
        following = new Following(shutdown, repairs, findings);
        quarantine = new Quarantine(shutdown, repairs);
    }

    Round next(Round round) {
        if (round.facts.job().state() != Job.State.NONE || round.data().content() == Data.Content.CLONE) {
            return repairs.tendJob(round);
        }
        if (round.data().isForced()) {
            return standForced(round);
        }
        if (round.record().generation() == 0) {
            return FirstStart.tend(round);
        }
        var copy = Copy.of(round);
        return copy.flaw().flatMap(flaw -> quarantine.tend(round, copy, flaw)).orElseGet(() -> tendCopy(round, copy));
    }

    private Round tendCopy(Round round, Copy copy) {
        if (copy.kind() == Copy.Kind.OURS && copy.hasLeftTimeline() && !round.data().has(Data.Flag.CLONE_REQUEST)) {
            return Findings.withdraw(round.standBy(NodeState.followed(round.record().generation(),
                    round.data().leftAt()), "has followed a server that was promoted by hand; "
                    + (round.hasLeader() ? "quorate.clone replaces this copy" : "waiting for that node"))).succeed();
        }
        // The mark of a promotion excuses a missing standby.signal, so it would hide a later promotion by hand.
        if (round.hasLeader() && copy.hasLostPromotion()) {
            return round.then(new Step.WriteMark(Mark.OUTDATED));
        }
        if (copy.hasUnfinishedPromotion()) {
            return abandonPromotion(round, copy);
        }
        var repair = repairs.due(round, copy);
        if (repair.isPresent() && round.hasLeader()) {
            return repairs.begin(round, copy, repair.get());
        }
        if (copy.kind() == Copy.Kind.FOREIGN) {
            return idle(round, round.options.data() + " " + copy.why()
                    + "; move its content away to make this node a replica");
        }
        if (copy.needsClone() || copy.kind() != Copy.Kind.OURS && copy.kind() != Copy.Kind.UNMARKED) {
            return idle(round, Survey.waitingFor(round.record(), round.record().members()));
        }
        return dueMark(round, copy).map(mark -> round.then(new Step.WriteMark(mark)))
                .orElseGet(() -> tendServer(round, copy));
    }

    private static Round idle(Round round, String note) {
        return Findings.withdraw(round.standBy(NodeState.NONE, note)).succeed();
    }

    private static Round standForced(Round round) {
        if (round.hasLeader()) {
            return round.warn("removing " + round.options.data() + "/quorate.promote, because "
                    + round.record().primary() + " is the primary").then(new Step.RemoveRequests());
        }
        return FirstStart.againstAdoption(round).map(why -> idle(round, why)).orElseGet(() -> round
                .publish(NodeState.NONE).score(Scores.FORCED).note("quorate.promote makes it the next primary")
                .succeed());
    }

    /** The mark stays until the server has stopped, because a promotion whose call was cut short may still finish. */
    private Round abandonPromotion(Round round, Copy copy) {
        return round.server().is(Phase.ABSENT)
                ? round.then(new Step.WriteMark(Mark.of(copy.mark().generation(), Mark.Phase.FOLLOWING)))
                : shutdown.advance(round.publish(stateWithoutPosition(copy))).awaitOrSucceed();
    }

    private static Optional<Mark> dueMark(Round round, Copy copy) {
        if (copy.kind() != Copy.Kind.OURS) {
            return Optional.empty();
        }
        var mark = copy.mark();
        var due = mark;
        if (copy.isNamed() && round.data().has(Data.Flag.BACKUP)) {
            due = Mark.of(mark.generation(), Mark.Phase.RESTORED);
        } else if (copy.isForked()) {
            // If its promotion has failed before it wrote anything, it is a member like any other.
            boolean unchanged = round.server().is(Phase.ABSENT) && round.data().timeline() == mark.detail();
            due = unchanged ? Mark.of(mark.generation(), Mark.Phase.FOLLOWING) : mark;
        } else if (round.hasLeader()) {
            due = copy.isListed() || !copy.isNamed() ? copy.currentMark() : mark;
        } else if (copy.isListed() && mark.generation() < round.record().generation()
                && mark.phase() != Mark.Phase.FORKED) {
            due = new Mark(mark.generation(), Mark.Phase.CARRIED, round.record().generation());
        }
        return Optional.of(due).filter(other -> !other.equals(mark));
    }

    private Round tendServer(Round round, Copy copy) {
        var server = round.server();
        boolean announced = round.call.action() == Call.Action.PRE_PROMOTE;
        boolean another = announced && !round.call.candidate().equals(round.self());
        yielded = !server.ours() && (announced ? another : yielded);
        // With two nodes the next primary needs this one for its first commit. With more, the start waits for a check.
        boolean mayStart = round.call.isCheck() || round.record().members().size() < 2;
        if (round.hasLeader() && !server.ours() && !mayStart) {
            return round.succeed();
        }
        boolean needed = round.hasLeader() || yielded && mayStart;
        if (copy.isResumable() && !server.ours() && !(needed && server.is(Phase.ABSENT))) {
            return rest(round, copy);
        }
        if (shutdown.isUnderWay() || round.upkeep().filter(Upkeep::belowLimits).isPresent()) {
            return shutdown.advance(round.publish(stateWithoutPosition(copy))).awaitOrSucceed();
        }
        if (server.is(Phase.ABSENT) && round.facts.evidence().scanning()) {
            return round.standBy(stateWithoutPosition(copy), "checking its WAL").awaitOrSucceed();
        }
        if (server.is(Phase.ABSENT)) {
            following.reset();
            Watermarks.forgetReplaced(round, copy);
            // The end of a primary that has stopped cleanly stays where it is.
            return (copy.isResumable() ? round : round.publish(stateWithoutPosition(copy)))
                    .then(new Step.StartServer(true));
        }
        if (server.is(Phase.STARTING, Phase.RECOVERING) && round.call.action() == Call.Action.START
                && round.isPatient()) {
            return round.await();
        }
        return round.hasLeader() ? following.next(round, copy) : elect(round, copy);
    }

    private static NodeState stateWithoutPosition(Copy copy) {
        return copy.kind() == Copy.Kind.OURS && !copy.isForked() && copy.isListed() == copy.isNamed()
                ? NodeState.REPLICA : NodeState.NONE;
    }

    /** The last primary has stopped cleanly, and starts no standby as long as it may be promoted again. */
    private Round rest(Round round, Copy copy) {
        if (!round.server().is(Phase.ABSENT)) {
            shutdown.advance(round);
        }
        if (round.hasLeader()) {
            return round.standBy(NodeState.REPLICA, "its archiver is finishing").awaitOrSucceed();
        }
        return Findings.withdraw(stand(round, copy, Optional.of(round.data().control().reached()))).succeed();
    }

    /** Publishes the end of its WAL, and stands as a candidate if the running instances have every commit. */
    private Round elect(Round round, Copy copy) {
        following.reset();
        var manual = ManualPrimary.elsewhere(round.view());
        if (!copy.isListed() && manual.isPresent()) {
            return reportEnd(round, copy, manual.get());
        }
        if (!copy.isListed()) {
            return round.configure(Wiring.DETACHED).standBy(stateWithoutPosition(copy),
                    Survey.waitingFor(round.record(), round.record().members())).succeed();
        }
        if (!WalEnd.detach(round).isEmpty()) {
            return round.awaitOrSucceed();
        }
        if (round.call.action() == Call.Action.PRE_PROMOTE && round.call.candidate().equals(round.self())) {
            return round.succeed();
        }
        var published = round.view().state(round.self());
        var end = WalEnd.of(round).or(() -> Optional.of(published.position()).filter(position ->
                round.isRecordsPrimary() && published.equals(NodeState.at(round.record().generation(), position))));
        if (end.isEmpty() && round.server().session().isPresent() && round.isPatient()) {
            return round.await();
        }
        stand(round, copy, end).put(Attribute.SLOTS, "");
        return round.succeed();
    }

    /** Lets a node that was promoted by hand see whether it lacks WAL of this one, which is not in the record. */
    private static Round reportEnd(Round round, Copy copy, String note) {
        if (!WalEnd.detach(round).isEmpty()) {
            return round.awaitOrSucceed();
        }
        if (copy.kind() != Copy.Kind.OURS || copy.isNamed() || round.data().timeline() != round.record().timeline()) {
            return round.standBy(NodeState.NONE, note).succeed();
        }
        return WalEnd.of(round).map(end -> round.standBy(NodeState.at(round.record().generation(), end), note)
                .succeed()).orElseGet(() -> round.standBy(NodeState.REPLICA, note).awaitOrSucceed());
    }

    private static Round stand(Round round, Copy copy, Optional<Long> end) {
        var record = round.record();
        round.publish(end.filter(_ -> !copy.isForked()).map(position -> NodeState.at(record.generation(), position))
                .orElse(stateWithoutPosition(copy)));
        if (round.call.action() == Call.Action.PRE_PROMOTE) {
            return round;
        }
        var survey = Survey.of(round.view(), copy);
        var obstacle = ManualPrimary.elsewhere(round.view()).or(() -> Findings.mistake(round));
        if (round.options.rulesOut(round.self())) {
            return round.score(Scores.NEVER).note("is never promoted");
        }
        if (!survey.possible() || obstacle.isPresent()) {
            return round.score(Scores.UNFIT).note(obstacle.orElse(Survey.waitingFor(record, survey.missing())));
        }
        return round.score(score(round, copy, end.isPresent()))
                .note(end.isPresent() ? "ready to be promoted" : "replaying its WAL");
    }

    private static long score(Round round, Copy copy, boolean ready) {
        if (copy.isResumable()) {
            return Scores.PRIMARY;
        }
        if (round.isRecordsPrimary()) {
            return Scores.afterCrash(round.options, ready);
        }
        return ready
                ? Scores.ofMember(round.server(), Findings.has(round.view(), round.self(), Trouble.Grade.SWITCHOVER))
                : Scores.REPLAYING;
    }
}
