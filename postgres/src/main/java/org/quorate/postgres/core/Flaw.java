package org.quorate.postgres.core;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.quorate.postgres.core.fact.Inventory;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.Watermark;

/** Evidence that a copy with the cluster's mark is not the one that the cluster has left there. */
record Flaw(Kind kind, String text) {
    enum Kind {
        /** It is whole again once that is mounted. */
        MISSING_PART,
        /** Only a clone repairs it. */
        MISMATCHED_PART,
        /** It is a whole copy, but an older one or another node's. */
        REPLACED,
        /** It has WAL of the primary's timeline that the primary lacks. */
        DIVERGED
    }

    /** For a copy of the recorded database that has a mark. */
    static Optional<Flaw> of(Round round) {
        return ofParts(round.facts.inventory()).or(() -> diverged(round)).or(() -> rolledBack(round))
                .or(() -> ofAnotherNode(round));
    }

    static Optional<Flaw> ofParts(Inventory inventory) {
        return first(inventory, Inventory.Condition.MISSING)
                .map(part -> new Flaw(Kind.MISSING_PART, part + " is missing or empty"))
                .or(() -> first(inventory, Inventory.Condition.MISMATCHED).map(part ->
                        new Flaw(Kind.MISMATCHED_PART, part + " is not of the same moment as the data directory")));
    }

    private static Optional<String> first(Inventory inventory, Inventory.Condition condition) {
        return inventory.parts().stream().filter(part -> part.condition() == condition).findFirst().map(part ->
                (part.kind() == Inventory.Kind.WAL ? "the WAL directory " : "the tablespace ") + part.path());
    }

    private static Optional<Flaw> diverged(Round round) {
        long end = round.facts.inventory().walEnd();
        return round.data().mark()
                .filter(mark -> mark.phase() == Mark.Phase.DIVERGED && mark.generation() >= round.record().oldest())
                .map(_ -> new Flaw(Kind.DIVERGED, round.options.data() + " has WAL"
                        + (end == 0 ? "" : " up to " + place(end, round.data().timeline()))
                        + " that the primary lacks, so the primary's data was rolled back"));
    }

    /** Only the disk knows of WAL that is not replayed yet, so this is decided before a server starts. */
    private static Optional<Flaw> rolledBack(Round round) {
        int generation = round.data().mark().orElseThrow().generation();
        int timeline = round.data().timeline();
        long end = round.data().onDisk().walEnd();
        return Watermark.of(round.view()).filter(had -> generation < had.generation() && generation > 0
                        || timeline < had.timeline() || timeline == had.timeline() && end < had.position())
                .or(() -> ofMemberAhead(round)).filter(_ -> end > 0)
                .map(had -> new Flaw(Kind.REPLACED, round.options.data() + " is an old copy: its WAL ends at "
                        + place(end, timeline) + ", but had reached " + place(had.position(), had.timeline())));
    }

    /** The WAL that the last primary must have had, if a member has published more than it has now. */
    static Optional<Watermark> ofMemberAhead(Round round) {
        var record = round.record();
        long end = round.data().onDisk().walEnd();
        if (!round.isRecordsPrimary() || end == 0 || round.data().timeline() > record.timeline()) {
            return Optional.empty();
        }
        return record.members().stream().map(round.view()::state)
                .filter(state -> state.equals(NodeState.at(record.generation(), state.position())))
                .map(NodeState::position).filter(position -> position > end).max(Comparator.naturalOrder())
                .map(position -> new Watermark(record.generation(), record.timeline(), position, true));
    }

    /** A name that cluster.conf no longer has is this node's former one. */
    private static Optional<Flaw> ofAnotherNode(Round round) {
        return Optional.of(round.data().onDisk().owner())
                .filter(owner -> !owner.equals(round.self()) && round.view().nodes().contains(owner))
                .map(owner -> new Flaw(Kind.REPLACED,
                        round.options.data() + " is a copy of the directory of " + owner));
    }

    private static String place(long position, int timeline) {
        return lsn(position) + " on timeline " + timeline;
    }

    /** As PostgreSQL writes a position. */
    static String lsn(long position) {
        return String.format(Locale.ROOT, "%X/%X", position >>> 32, position & 0xFFFFFFFFL);
    }
}
