package org.quorate.postgres.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.postgres.core.fact.Server.Phase;
import org.quorate.postgres.core.fact.Session;
import org.quorate.postgres.core.fact.Standbys;
import org.quorate.postgres.core.proof.Confirmations;
import org.quorate.postgres.core.step.Step;

/**
 * Keeps the {@link Confirmations} of the local copy true, so that a later {@link Proof} can tell the commits that were
 * still waiting at a failure from those that clients know of. A note is on the disk before the step that needs it.
 */
final class CommitNotes {
    private CommitNotes() {}

    /** The steps of a round with the note that is due. */
    static List<Step> addTo(List<Step> steps, Round round) {
        var notes = round.facts.evidence().confirmations();
        var all = new ArrayList<>(steps);
        // If the record cannot be stored before that step, the commits go on waiting and another node may take over.
        int place = steps.stream().filter(CommitNotes::releases).filter(_ -> areWaiting(round)).findFirst()
                .map(steps::indexOf).orElse(0);
        due(steps, round, notes).filter(note -> !note.all().equals(notes)).ifPresent(note -> all.add(place, note));
        return List.copyOf(all);
    }

    private static Optional<Step.NoteConfirmed> due(List<Step> steps, Round round, Confirmations notes) {
        int timeline = round.data().timeline();
        boolean waits = notes.upTo(timeline) != Confirmations.ALL;
        // The cluster makes a server writable with all commits blocked.
        if (steps.contains(new Step.Promote())) {
            return awaited(notes.with(timeline + 1, 0));
        }
        if (steps.contains(new Step.StartServer(false))) {
            return awaited(waits ? notes : notes.with(timeline, round.data().control().reached()));
        }
        if (steps.stream().anyMatch(step -> step instanceof Step.Configure(var next) && next.upstream().isPresent())) {
            // Another node may have taken the number that a failed promotion has noted.
            return awaited(notes.through(timeline));
        }
        if (!round.server().is(Phase.PRIMARY) || !round.server().ours() || round.facts.view().isEmpty()) {
            return Optional.empty();
        }
        var members = steps.stream().flatMap(step -> step instanceof Step.Store(var record) ? Stream.of(record)
                : Stream.empty()).reduce(round.record(), (_, last) -> last).members();
        if (goesAlone(steps, round, members)) {
            return awaited(notes.with(timeline, Confirmations.ALL));
        }
        if (round.call.action() == Call.Action.PROMOTE && !Primary.isOpen(round)) {
            // PostgreSQL has skipped a number, or a start by hand has voided the notes.
            return round.server().session().filter(_ -> !waits)
                    .flatMap(session -> awaited(notes.with(timeline, session.flushed())));
        }
        boolean admits = round.record().members().isEmpty() || !waits;
        return confirmed(round, members).filter(_ -> Primary.isOpen(round) && (admits || round.call.isCheck()))
                .map(position -> new Step.NoteConfirmed(notes.with(timeline,
                        waits ? Math.max(position, notes.upTo(timeline)) : position), admits));
    }

    /** With {@code synchronous="off"}, the administrator has given up what no member has received. */
    private static boolean goesAlone(List<Step> steps, Round round, List<String> members) {
        if (round.options.synchronous() == Options.Synchronous.OFF) {
            return members.isEmpty();
        }
        return !areWaiting(round) || steps.stream().anyMatch(CommitNotes::releases);
    }

    private static boolean areWaiting(Round round) {
        var standbys = Members.standbys(round);
        return standbys.isWithin(standbys.nodes());
    }

    private static boolean releases(Step step) {
        return step instanceof Step.Configure(var next) && next.standbys().equals(Standbys.NONE);
    }

    private static Optional<Long> confirmed(Round round, List<String> members) {
        return round.server().session().stream().flatMap(session -> session.senders().stream())
                .filter(sender -> members.contains(sender.node()) && sender.flushed() > 0 && !sender.ahead())
                .map(Session.Sender::flushed).max(Long::compare);
    }

    private static Optional<Step.NoteConfirmed> awaited(Confirmations notes) {
        return Optional.of(new Step.NoteConfirmed(notes, true));
    }
}
