package org.quorate.postgres.core;

import java.util.List;
import java.util.Optional;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Source;
import org.quorate.postgres.core.fact.Watermark;
import org.quorate.postgres.core.step.Step;

/**
 * The checks of a copy with a {@link Flaw}. It gets no server while the record counts on it. A replica's is then
 * repaired from the primary. That of the last primary is kept, because an administrator may mean to go back to it,
 * unless its WAL is damaged.
 */
record Quarantine(Shutdown shutdown, Repairs repairs) {
    /** Empty if the copy may go on like any other. */
    Optional<Round> tend(Round round, Copy copy, Flaw flaw) {
        if (round.data().has(Data.Flag.CLONE_REQUEST) && round.hasLeader()) {
            return Optional.empty();
        }
        boolean damaged = flaw.kind() == Flaw.Kind.DAMAGED;
        if (damaged && round.server().session().isPresent() && copy.mark().phase() != Mark.Phase.DAMAGED) {
            // Only the running server knows how much it has received.
            return Optional.of(round.warn(flaw.text()).then(markDamaged(round)));
        }
        boolean repairable = round.hasLeader() && !copy.isNamed() && (damaged || !isPrimarysCopy(round));
        if (repairable && flaw.kind() == Flaw.Kind.REPLACED) {
            return Optional.empty();
        }
        if (repairable && (damaged || flaw.kind() == Flaw.Kind.MISMATCHED_PART)) {
            return Optional.of(repairs.begin(round, copy, Job.Kind.CLONE));
        }
        return Optional.of(hold(round, flaw));
    }

    static Step markDamaged(Round round) {
        return new Step.WriteMark(Mark.of(round.data().mark().orElseThrow().generation(), Mark.Phase.DAMAGED));
    }

    /**
     * Whether the copy has been no replica since its node was the primary. A replica gets a new watermark only once it
     * has reached the record's timeline, so until then the mark shows that it is a backup or has followed a primary.
     */
    private static boolean isPrimarysCopy(Round round) {
        var mark = round.data().mark().orElseThrow();
        return round.isRecordsPrimary() || mark.phase() != Mark.Phase.RESTORED && Watermark.of(round.view())
                .filter(had -> had.primary() && mark.generation() <= had.generation()).isPresent();
    }

    private Round hold(Round round, Flaw flaw) {
        boolean stopped = round.server().is(Server.Phase.ABSENT);
        if (flaw.kind() == Flaw.Kind.DIVERGED && stopped && round.hasLeader() && round.call.isCheck()) {
            var question = Proof.question(round);
            if (question.isPresent()) {
                return round.publish(NodeState.NONE).then(question.get());
            }
        }
        String note = flaw.text() + round.facts.source().flatMap(Source::comparison)
                .map(comparison -> ": " + Proof.bothSides(round, comparison)).orElse("") + "; " + remedy(round, flaw);
        if (stopped && round.call.isCheck()
                && !round.view().value(round.self(), Attribute.NOTE).startsWith(flaw.text())) {
            round.warn(note);
        }
        Findings.withdraw(round.standBy(NodeState.NONE, note),
                List.of(flaw.kind() == Flaw.Kind.DIVERGED ? Trouble.impossible(note) : Trouble.plain(note)));
        // The members withdraw their positions when one of them is promoted.
        Flaw.ofMemberAhead(round).filter(had -> Watermark.of(round.view())
                        .filter(old -> old.generation() == had.generation() && old.position() >= had.position())
                        .isEmpty())
                .ifPresent(had -> round.then(Watermarks.write(round, had.text(Optional.empty()))));
        return stopped ? round.succeed() : shutdown.advance(round).awaitOrSucceed();
    }

    private static String remedy(Round round, Flaw flaw) {
        if (flaw.kind() == Flaw.Kind.MISSING_PART) {
            return "mount it" + (round.hasLeader() ? ", or " + Proof.CLONE : "");
        }
        if (flaw.kind() == Flaw.Kind.DIVERGED) {
            return Proof.REMEDY;
        }
        if (!round.hasLeader()) {
            return "a node that has the later commits must take over; to give them up instead,"
                    + " 'quorate postgres promote' makes this copy the database";
        }
        return isPrimarysCopy(round) && flaw.kind() != Flaw.Kind.DAMAGED
                ? Proof.CLONE + "; to go back to it, stop the service and see 'quorate postgres promote'"
                : "waiting for " + round.record().primary() + " to stop counting on this copy";
    }
}
