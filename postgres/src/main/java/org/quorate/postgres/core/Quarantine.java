package org.quorate.postgres.core;

import java.util.List;
import java.util.Optional;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Watermark;

/**
 * The checks of a copy with a {@link Flaw}. It gets no server while the record counts on it. A replica's is then
 * repaired from the primary. That of the last primary is kept, because an administrator may mean to go back to it.
 */
record Quarantine(Shutdown shutdown, Repairs repairs) {
    /** Empty if the copy may go on like any other. */
    Optional<Round> tend(Round round, Copy copy, Flaw flaw) {
        if (round.data().has(Data.Flag.CLONE_REQUEST) && round.hasLeader()) {
            return Optional.empty();
        }
        boolean repairable = round.hasLeader() && !copy.isNamed() && !isPrimarysCopy(round);
        if (repairable && flaw.kind() == Flaw.Kind.REPLACED) {
            return Optional.empty();
        }
        if (repairable && flaw.kind() == Flaw.Kind.MISMATCHED_PART) {
            return Optional.of(repairs.begin(round, copy, Job.Kind.CLONE));
        }
        return Optional.of(hold(round, flaw));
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
        String note = flaw.text() + "; " + remedy(round, flaw);
        boolean stopped = round.server().is(Server.Phase.ABSENT);
        if (stopped && round.call.isCheck() && !round.view().value(round.self(), Attribute.NOTE).equals(note)) {
            round.warn(note);
        }
        Findings.withdraw(round.standBy(NodeState.NONE, note),
                List.of(flaw.kind() == Flaw.Kind.DIVERGED ? Trouble.impossible(note) : Trouble.plain(note)));
        // The members withdraw their positions when one of them is promoted.
        Flaw.ofMemberAhead(round).filter(had -> Watermark.of(round.view())
                        .filter(old -> old.generation() == had.generation() && old.position() >= had.position())
                        .isEmpty())
                .ifPresent(had -> round.then(Watermarks.write(round, had.text())));
        return stopped ? round.succeed() : shutdown.advance(round).awaitOrSucceed();
    }

    private static String remedy(Round round, Flaw flaw) {
        String clone = "'quorate postgres clone' replaces this copy";
        if (flaw.kind() == Flaw.Kind.MISSING_PART) {
            return "mount it" + (round.hasLeader() ? ", or " + clone : "");
        }
        if (flaw.kind() == Flaw.Kind.DIVERGED) {
            return "save what you need, and then " + clone;
        }
        if (!round.hasLeader()) {
            return "'quorate postgres promote' makes it the database all the same, and loses the later commits";
        }
        return isPrimarysCopy(round)
                ? clone + "; to go back to it, stop the service and see 'quorate postgres promote'"
                : "waiting for " + round.record().primary() + " to stop counting on this copy";
    }
}
