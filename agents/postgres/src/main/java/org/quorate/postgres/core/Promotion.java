package org.quorate.postgres.core;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.Control;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.core.fact.Server.Phase;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.core.proof.WalScan;
import org.quorate.postgres.core.step.Step;

/**
 * One attempt to become the primary. rgmanager holds the primary's lock meanwhile, so no other server accepts commits.
 *
 * <p>Commits are blocked until the last step. Before the server is writable, the record changes only in ways that
 * leave another node promotable, so a failure disqualifies nobody else.
 */
final class Promotion {
    /** How long other nodes may take to publish their positions. */
    private static final Duration SURVEY_WAIT = Duration.ofSeconds(60);
    /** The same after a promotion by hand, when some instances have failed and wait for their restart. */
    private static final Duration REPORT_WAIT = Duration.ofSeconds(10);
    /** How long the last primary, which needs no position of its own, waits for it to find level members. */
    private static final Duration LEVEL_WAIT = Duration.ofSeconds(2);
    /** How long it waits for the running members' positions, which would show that its own copy is an old one. */
    private static final Duration WITNESS_WAIT = Duration.ofSeconds(5);
    /** How long a replay may stand still while it waits for WAL. */
    private static final Duration STANDSTILL = Duration.ofSeconds(20);
    /** How long it may stand still otherwise. After a crash, the server first syncs all its files. */
    private static final Duration NO_PROGRESS = Duration.ofMinutes(15);

    private final Shutdown shutdown;
    private final Members members;
    private final Stall stall = new Stall();
    private final Stall progress = new Stall();
    /** The end of this node's WAL before it fetched more; empty until that is known. */
    private Optional<Long> ownEnd = Optional.empty();
    /** The position that the replay must reach; 0 if the server is not promoted from the record's timeline. */
    private long due;
    /** The record to store once the server is writable; present from the moment it is told to become so. */
    private Optional<PrimaryRecord> next = Optional.empty();
    /** The nodes that commits wait for at first. Their WAL is a prefix of this node's. Set with {@link #next}. */
    private List<String> peers = List.of();
    /** Whether {@link #next} is stored already, as far as it could be known. */
    private boolean stored;
    /** Whether a copy that was promoted by hand has been stored as the record's primary. */
    private boolean recorded;
    /** Whether an adopted copy may replay WAL from the archive. That would undo the rollback to a snapshot. */
    private boolean mayRestore = true;

    Promotion(Shutdown shutdown, Members members) {
        this.shutdown = shutdown;
        this.members = members;
    }

    Round next(Round round) {
        var server = round.server();
        if (round.facts.view().isEmpty()) {
            return refuse(round, "rgmanager does not answer");
        }
        if (next.isEmpty() && !round.data().isForced() && ManualPrimary.isHere(round, shutdown)) {
            return recorded ? reclaim(round) : recordManual(round);
        }
        if (server.hasCrashed()) {
            return refuse(round, "the server has exited");
        }
        if (server.silent() && server.ours()) {
            return refuse(round, "the server does not answer");
        }
        if (progress.exceeds(NO_PROGRESS, WalEnd.replayed(round), round.now)) {
            return refuse(round, "the replay has stood still for " + NO_PROGRESS.toMinutes() + " minutes");
        }
        if (next.isPresent()) {
            return server.is(Phase.PRIMARY) ? open(round, next.get()) : round.await();
        }
        if (Primary.isOpen(round) && round.view().hasPrimary()) {
            return round.succeed();
        }
        if (shutdown.isUnderWay() || !server.is(Phase.ABSENT) && (!server.ours() || server.is(Phase.PRIMARY))) {
            return shutdown.complete(round);
        }
        return round.data().isForced() || round.record().generation() == 0 ? adopt(round) : takeOver(round);
    }

    private static Round refuse(Round round, String why) {
        return round.fail("cannot promote: " + why);
    }

    /** Makes the record agree with a promotion by hand, if that has lost nothing. */
    private Round recordManual(Round round) {
        var record = round.record();
        if (!ManualPrimary.declare(round).isEmpty()) {
            return round;
        }
        if (round.view().hasPrimary()) {
            return round.put(record.primary(), Attribute.STATE, "");
        }
        boolean waits = ManualPrimary.awaitsReports(round) && !round.hasLasted(round.call.began(), REPORT_WAIT);
        var obstacle = ManualPrimary.obstacle(round, waits);
        if (obstacle.isPresent()) {
            return refuse(round, "this node was writable outside the cluster, and " + obstacle.get());
        }
        if (waits) {
            return round.then(new Step.Await(true));
        }
        recorded = true;
        return round.say("taking over the server that was promoted by hand")
                .then(new Step.WriteMark(ManualPrimary.markWithCommits(round)))
                .then(new Step.Store(successor(round, record.generation(), record.oldest(), List.of())));
    }

    /** Once its server has ended, the copy is that of a last primary without members. */
    private Round reclaim(Round round) {
        return round.server().is(Phase.ABSENT) && !round.server().ours()
                ? round.then(new Step.WriteMark(Copy.of(round).currentMark())) : shutdown.complete(round);
    }

    /** Makes the local data the cluster's database, whatever the record says. */
    private Round adopt(Round round) {
        var data = round.data();
        var obstacle = data.isForced() ? FirstStart.againstAdoption(round) : FirstStart.obstacle(round);
        if (obstacle.isPresent()) {
            return refuse(round, obstacle.get());
        }
        if (round.facts.job().state() != Job.State.NONE) {
            return round.then(new Step.EndJob());
        }
        int generation = Math.max(round.record().generation(), data.mark().map(Mark::generation).orElse(0)) + 1;
        var mark = new Step.WriteMark(Mark.of(generation, Mark.Phase.ADOPTED));
        // On a timeline that the cluster has used, new WAL would get the names of files that the archive has already.
        boolean usedBefore = data.control().system().equals(round.record().system())
                && data.timeline() <= round.record().timeline();
        boolean direct = round.server().is(Phase.ABSENT) && data.hasStoppedCleanly() && !usedBefore;
        if (round.server().is(Phase.ABSENT) && !direct) {
            mayRestore = data.has(Data.Flag.BACKUP) || data.onDisk().walEnd() < data.control().reached();
            return round.then(mark).then(new Step.StartServer(true));
        }
        if (!direct && !canBePromoted(round)) {
            return round.configure(Wiring.detached(mayRestore ? Wiring.Archive.WAL : Wiring.Archive.OFF)).await();
        }
        if (data.isForced()) {
            round.warn("promoting because of " + round.options.data() + "/quorate.promote; commits that this node"
                    + " lacks are lost");
        }
        next = Optional.of(successor(round, generation, generation, List.of()));
        if (usedBefore) {
            round.then(new Step.ReserveTimelines(round.record().timeline()));
        }
        return direct ? round.then(mark).then(new Step.StartServer(false)) : promote(round.then(mark));
    }

    private Round takeOver(Round round) {
        var copy = Copy.of(round);
        if (!copy.isListed()) {
            return refuse(round, copy.flaw().map(Flaw::text).orElse("this node may lack acknowledged commits"));
        }
        if (round.facts.job().state() != Job.State.NONE) {
            // The primary may have made this node a member just as the clone began.
            return refuse(round, "a clone is replacing this node's data");
        }
        var manual = ManualPrimary.elsewhere(round.view());
        if (manual.isPresent()) {
            return refuse(round, "this node " + manual.get());
        }
        if (round.options.rulesOut(round.self())) {
            return refuse(round, "never_primary or never_synchronous names this node");
        }
        if (round.server().is(Phase.ABSENT) && round.facts.evidence().scanning()) {
            return round.await();
        }
        if (round.server().is(Phase.ABSENT)) {
            return !copy.isResumable() ? round.then(new Step.StartServer(true))
                    : awaitsWitnesses(round) ? round.then(new Step.Await(true)) : resume(round, copy);
        }
        var record = round.record();
        if (round.view().hasPrimary()) {
            // Without quorum the old primary could not withdraw its state, and replicas that believe it follow it.
            return round.put(record.primary(), Attribute.STATE, "");
        }
        var survey = Survey.of(round.view(), copy);
        if (!survey.possible()) {
            return refuse(round, "this node " + Survey.waitingFor(record, survey.missing()));
        }
        if (ownEnd.isEmpty()) {
            ownEnd = WalEnd.of(round);
            WalEnd.detach(round);
        }
        if (!survey.proven()) {
            return round.hasLasted(round.call.began(), SURVEY_WAIT)
                    ? refuse(round, "another node does not say where its WAL ends") : round.then(new Step.Await(true));
        }
        return awaitsWitnesses(round) ? round.then(new Step.Await(true)) : gather(round, copy, survey);
    }

    /** The last primary's WAL covers that of all members, unless its disk has lost the end in a crash. */
    private static boolean awaitsWitnesses(Round round) {
        var view = round.view();
        String last = round.record().primary();
        boolean doubted = round.isRecordsPrimary() || view.state(last).kind() == NodeState.Kind.POSITION
                && !view.value(last, Attribute.SCORE).equals(Long.toString(Scores.PRIMARY));
        return doubted && !round.hasLasted(round.call.began(), WITNESS_WAIT) && round.record().members().stream()
                .anyMatch(node -> !node.equals(round.self()) && view.state(node).equals(NodeState.REPLICA));
    }

    /** A start as a standby counts as a recovery, which empties unlogged tables and cannot lower some settings. */
    private Round resume(Round round, Copy copy) {
        var record = round.record();
        peers = confirming(round, record.members().stream().filter(node -> round.view().state(node).hasCopy()));
        var successor = successor(round, record.generation() + 1, record.oldest(), record.members());
        boolean alone = peers.isEmpty() && round.options.synchronous() != Options.Synchronous.STRICT;
        next = Optional.of(alone ? successor.withMembers(List.of()) : successor);
        stored = true;
        return mark(round, copy, Mark.of(record.generation(), Mark.Phase.PROMOTING))
                .then(new Step.Store(successor)).then(new Step.StartServer(false));
    }

    /** Fetches what another node has beyond this one. */
    private Round gather(Round round, Copy copy, Survey survey) {
        boolean hasAll = round.isRecordsPrimary() || survey.positions().isEmpty();
        if (!round.isEmpty() || !canBePromoted(round) || round.facts.evidence().scanning()) {
            return round.await();
        }
        if (ownEnd.isEmpty() && !survey.positions().isEmpty()) {
            if (!hasAll) {
                return awaitReplay(round, "its server does not say where its WAL ends");
            }
            if (!stall.exceeds(LEVEL_WAIT, 0, round.now)) {
                return round.await();
            }
        }
        if (hasAll || WalEnd.reached(round) >= survey.goal()) {
            return begin(round, copy, survey);
        }
        String best = survey.best(round.record());
        var wiring = Wiring.receiving(new Wiring.Upstream(best, round.record().port(), false, "", false),
                Wiring.Archive.OFF);
        if (!round.server().wiring().equals(wiring)) {
            round.say("fetching " + (survey.goal() - WalEnd.reached(round)) + " bytes of WAL from " + best);
        }
        return awaitReplay(round.publish(NodeState.REPLICA).configure(wiring),
                best + " has more WAL, but does not send it");
    }

    private Round awaitReplay(Round round, String failure) {
        if (round.server().session().isPresent() && WalEnd.isBusy(round)) {
            stall.reset();
        }
        return stall.exceeds(STANDSTILL, WalEnd.reached(round) + WalEnd.replayed(round), round.now)
                ? refuse(round, failure) : round.then(new Step.Await(true));
    }

    /** PostgreSQL refuses a promotion until its crash recovery is over. */
    private static boolean canBePromoted(Round round) {
        return round.server().is(Phase.RECOVERING, Phase.STANDBY)
                && round.data().control().state() == Control.State.ARCHIVE_RECOVERY;
    }

    private Round begin(Round round, Copy copy, Survey survey) {
        var record = round.record();
        int generation = record.generation() + 1;
        peers = confirming(round, survey.boundedByGoal(round.view()));
        var known = confirming(round, survey.positions().keySet().stream());
        long needed = Math.max(survey.goal(), ownEnd.orElse(Long.MAX_VALUE));
        boolean level = round.options.synchronous() == Options.Synchronous.OFF ? !known.isEmpty()
                : known.stream().anyMatch(node -> survey.positions().get(node) >= needed);
        int timeline = copy.isForked() ? copy.mark().detail() : round.data().timeline();
        // A primary whose timeline this node never saw has used the next number.
        int oldest = timeline < record.timeline() && !round.isRecordsPrimary() ? generation : record.oldest();
        var successor = successor(round, generation, oldest, level ? peers : List.of());
        next = Optional.of(successor.at(successor.timeline() + 1, successor.port()));
        stored = level;
        due = round.data().timeline() != record.timeline() ? 0
                : round.facts.evidence().scan().map(WalScan::end).orElse(WalEnd.replayed(round));
        return promote(!level ? mark(round, copy, new Mark(record.generation(), Mark.Phase.FORKED, timeline))
                : mark(round, copy, Mark.of(record.generation(), Mark.Phase.PROMOTING))
                        .then(new Step.Store(next.get())));
    }

    /** No mark has a generation that a cold start could take back, so a record without a primary is stored again. */
    private static Round mark(Round round, Copy copy, Mark mark) {
        if (copy.mark().generation() < mark.generation() || copy.mark().phase() == Mark.Phase.ADOPTED) {
            round.then(new Step.Store(round.record()));
        }
        return round.publish(NodeState.REPLICA).then(new Step.WriteMark(mark));
    }

    private static List<String> confirming(Round round, Stream<String> nodes) {
        return nodes.filter(node -> !round.options.neverSynchronous().contains(node)).toList();
    }

    private static Round promote(Round round) {
        return round.configure(Wiring.detached(Wiring.Archive.HISTORY)).then(new Step.Promote());
    }

    private static PrimaryRecord successor(Round round, int generation, int oldest, List<String> members) {
        var control = round.data().control();
        return new PrimaryRecord(generation, control.system(), control.version(),
                round.server().is(Phase.ABSENT) ? round.record().port() : round.server().port(),
                round.data().timeline(), oldest, round.self(), members);
    }

    private Round open(Round round, PrimaryRecord planned) {
        long end = round.facts.evidence().timelineStart();
        if (end > 0 && end < due) {
            return refuse(round.then(Quarantine.markDamaged(round)),
                    Flaw.damage(round, end, "it had reached " + Flaw.lsn(due)).text());
        }
        var record = planned.at(round.data().timeline(), round.server().port());
        if (!stored || !record.equals(round.record())) {
            round.then(new Step.Store(record));
        }
        round.then(new Step.WriteMark(Mark.of(record.generation(), Mark.Phase.FOLLOWING)));
        if (round.data().has(Data.Flag.PROMOTE_REQUEST)) {
            round.then(new Step.NoteOrder()).then(new Step.RemoveRequests());
        }
        members.promoted();
        return round.configure(Wiring.sending(round.options.standbysFor(peers), List.of()))
                .publish(NodeState.primary(record.generation())).succeed();
    }
}
