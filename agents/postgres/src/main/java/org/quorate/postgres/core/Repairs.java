package org.quorate.postgres.core;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.quorate.postgres.core.fact.Control;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.proof.Comparison;
import org.quorate.postgres.core.step.Step;
import org.quorate.time.Moment;

/** Rewinds and clones. They need the {@link Proof}, and a copy that the record does not count on. */
final class Repairs {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);
    private static final int MOST_DOUBLINGS = 10;

    private final Shutdown shutdown;
    /** The repair that a standby was found to need; it holds for {@link #generation}, until it begins. */
    private Optional<Job.Kind> needed = Optional.empty();
    /** The generation in which that was found. */
    private int generation;
    /** The clones that were begun since the server last streamed. Each costs the primary a checkpoint. */
    private int attempts;
    /** No further clone or installation begins before this; empty if none has ended since the server last streamed. */
    private Optional<Moment> notBefore = Optional.empty();
    /** Why the last job failed; empty if it did not. */
    private String failure = "";

    Repairs(Shutdown shutdown) {
        this.shutdown = shutdown;
    }

    void need(Round round, Job.Kind kind) {
        needed = Optional.of(kind);
        generation = round.record().generation();
    }

    /** The server streams. */
    void succeeded() {
        attempts = 0;
        notBefore = Optional.empty();
        failure = "";
    }

    Optional<Job.Kind> due(Round round, Copy copy) {
        if (generation != round.record().generation() || !round.hasLeader() || copy.kind() != Copy.Kind.OURS) {
            needed = Optional.empty();
        }
        return round.data().has(Data.Flag.CLONE_REQUEST) || copy.needsClone() || copy.kind() == Copy.Kind.EMPTY
                || copy.kind() == Copy.Kind.BROKEN ? Optional.of(Job.Kind.CLONE) : needed;
    }

    /** A member's data must not change behind the record's back. */
    static Round awaitRelease(Round round) {
        return report(round, "waiting for " + round.record().primary() + " to stop counting on this copy").succeed();
    }

    private static Round report(Round round, String note) {
        return Findings.withdraw(round.standBy(NodeState.NONE, note));
    }

    Round begin(Round round, Copy copy, Job.Kind kind) {
        var record = round.record();
        if (copy.isNamed()) {
            return awaitRelease(round);
        }
        if (kind == Job.Kind.CLONE && isPausing(round)) {
            return report(round, pauseNote(round)).succeed();
        }
        if (!round.call.isCheck()) {
            return round.publish(NodeState.NONE).score(Scores.UNFIT).succeed();
        }
        if (round.facts.source().isEmpty()) {
            return round.publish(NodeState.NONE).then(new Step.AskSource(record));
        }
        var source = round.facts.source().get();
        if (!source.obstacle().isEmpty()) {
            boolean staysKept = Proof.hasObjected(round) && !round.data().has(Data.Flag.CLONE_REQUEST);
            return (staysKept ? round : report(round, source.obstacle())).succeed();
        }
        if (!round.server().is(Server.Phase.ABSENT)) {
            return shutdown.advance(report(round, "stopping its server to copy " + record.primary())).awaitOrSucceed();
        }
        // A broken copy had its proof before the rewind.
        if (copy.kind() == Copy.Kind.OURS && !round.data().has(Data.Flag.CLONE_REQUEST)) {
            var refusal = Proof.question(round).map(round::then).or(() ->
                    Proof.objection(round, source.comparison().orElseThrow()).map(why -> keep(round, why)));
            if (refusal.isPresent()) {
                return refusal.get();
            }
        }
        needed = Optional.empty();
        if (kind == Job.Kind.REWIND && source.comparison().filter(Comparison::hidden).isPresent()) {
            need(round, Job.Kind.CLONE);
            return begin(round, copy, Job.Kind.CLONE);
        }
        if (kind == Job.Kind.REWIND) {
            // The crash recovery of pg_rewind would end in a checkpoint that removes WAL which the rewind needs.
            return round.data().control().state() != Control.State.SHUT_DOWN_IN_RECOVERY ? round.await()
                    : round.say("rewinding " + round.options.data() + " to follow " + record.primary())
                            .then(new Step.StartRewind(record));
        }
        boolean mayDropOld = copy.kind() == Copy.Kind.BROKEN || round.data().has(Data.Flag.CLONE_REQUEST)
                || !record.members().isEmpty();
        // The two ways take turns, so that a bad backup is not restored for ever.
        return round.say("cloning " + round.options.data() + " from " + record.primary())
                .then(new Step.StartClone(record, attempts++ % 2 == 0, mayDropOld, Slots.nameOf(round.self())));
    }

    private static Round keep(Round round, String why) {
        if (!Proof.hasObjected(round)) {
            round.warn(why).then(new Step.ForgetLaterTimelines());
        }
        return Findings.withdraw(round.standBy(NodeState.NONE, why), List.of(Trouble.impossible(why))).succeed();
    }

    private boolean isPausing(Round round) {
        return notBefore.filter(round.now::isBefore).isPresent();
    }

    private String pauseNote(Round round) {
        return (failure.isEmpty() ? "its last clone could not follow the primary; see " + round.options.log() : failure)
                + "; it is tried again after " + pause().toSeconds() + " s";
    }

    private Duration pause() {
        return Collections.min(List.of(LONGEST_PAUSE,
                FIRST_PAUSE.multipliedBy(1L << Math.clamp(attempts - 1, 0, MOST_DOUBLINGS))));
    }

    /** For an instance that has a job, or a clone to install. */
    Round tendJob(Round round) {
        var job = round.facts.job();
        return switch (job.state()) {
            case NONE -> !failure.isEmpty() && isPausing(round) ? report(round, pauseNote(round)).succeed()
                    : round.then(new Step.InstallClone());
            case RUNNING -> running(round, job);
            case SUCCEEDED -> accept(round, job);
            case FAILED -> ended(round, job, job.why()).warn(job.why()).then(new Step.EndJob());
        };
    }

    private static Round running(Round round, Job job) {
        if (job.kind() == Job.Kind.CLONE && round.data().isForced() && !round.hasLeader()) {
            return round.then(new Step.EndJob());
        }
        return switch (job.kind()) {
            case CLONE -> report(round, "cloning from " + round.record().primary()).succeed();
            case REWIND -> report(round, "rewinding to follow " + round.record().primary()).succeed();
            case INSTALL -> report(round, "moving the clone into place").awaitOrSucceed();
        };
    }

    private Round accept(Round round, Job job) {
        if (job.kind() == Job.Kind.INSTALL) {
            return ended(round, job, "").then(new Step.EndJob());
        }
        // What is there now may not be what was there hours ago.
        var kind = Copy.of(round).kind();
        if (job.kind() == Job.Kind.CLONE && (!round.server().is(Server.Phase.ABSENT) || round.data().isForced()
                || (kind == Copy.Kind.FOREIGN || kind == Copy.Kind.UNMARKED)
                        && !round.data().has(Data.Flag.CLONE_REQUEST))) {
            String why = round.options.data() + " has changed during the clone";
            return ended(round, job, why).warn(why).then(new Step.EndJob());
        }
        failure = "";
        return round.then(new Step.AcceptCopy(Mark.of(job.generation(), Mark.Phase.FOLLOWING)));
    }

    private Round ended(Round round, Job job, String why) {
        failure = why;
        if (job.kind() != Job.Kind.REWIND) {
            notBefore = Optional.of(round.now.plus(pause()));
        }
        return round;
    }
}
