package org.quorate.postgres.core;

import java.time.Duration;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.quorate.postgres.core.fact.Inventory;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.Watermark;
import org.quorate.postgres.core.proof.WalScan;

/** Evidence that a copy with the cluster's mark is not the one that the cluster has left there. */
record Flaw(Kind kind, String text) {
    /** A power cut can tear the last write of a primary, whose commits nobody was told of. That write is brief. */
    private static final Duration LAST_WRITE = Duration.ofSeconds(1);

    enum Kind {
        /** It is whole again once that is mounted. */
        MISSING_PART,
        /** Only a clone repairs it. */
        MISMATCHED_PART,
        /** It is a whole copy, but an older one or another node's. */
        REPLACED,
        /** It has WAL of the primary's timeline that the primary lacks. */
        DIVERGED,
        /** Its replay ends before WAL that it has had. Only a clone repairs it. */
        DAMAGED
    }

    /** For a copy of the recorded database that has a mark. */
    static Optional<Flaw> of(Round round) {
        return ofParts(round.facts.inventory()).or(() -> diverged(round)).or(() -> markedDamaged(round))
                .or(() -> damaged(round).filter(_ -> round.facts.evidence().scan().orElseThrow().holed()))
                .or(() -> rolledBack(round)).or(() -> ofAnotherNode(round)).or(() -> damaged(round));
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

    private static Optional<Flaw> markedDamaged(Round round) {
        return round.data().mark().filter(mark -> mark.phase() == Mark.Phase.DAMAGED)
                .map(_ -> new Flaw(Kind.DAMAGED, round.options.data() + " has damaged WAL: its replay ends before"
                        + " WAL that it has had; see " + round.options.log()));
    }

    private static Optional<Flaw> damaged(Round round) {
        return round.facts.evidence().scan().flatMap(scan -> stranded(round, scan)
                .or(() -> known(round, scan.reach()).map(position -> "it had reached " + lsn(position)))
                .map(loss -> damage(round, scan.end(), loss)));
    }

    static Flaw damage(Round round, long end, String loss) {
        return new Flaw(Kind.DAMAGED, round.options.data() + " has damaged WAL: its replay ends at " + lsn(end)
                + ", but " + loss);
    }

    /** A primary without members has no better copy to wait for, so it gets the benefit of the doubt. */
    private static Optional<String> stranded(Round round, WalScan scan) {
        boolean alone = round.isRecordsPrimary() && round.record().members().isEmpty();
        return Optional.of(scan.stranded())
                .filter(commits -> commits.count() > 0 && (!alone || commits.span().compareTo(LAST_WRITE) > 0))
                .map(commits -> "there " + (commits.count() == 1 ? "is " : "are ") + commits.text() + " behind that");
    }

    /** The end of the WAL that the copy is known to have had, if that is beyond a position. */
    private static Optional<Long> known(Round round, long reach) {
        var own = round.server().session().isPresent()
                ? Optional.of(WalEnd.reached(round)).filter(_ -> WalEnd.hasPassedForks(round))
                : Watermark.of(round.view()).filter(had -> had.timeline() == round.data().timeline())
                        .map(Watermark::position);
        return own.filter(position -> position > reach).or(() -> ofMemberAhead(round, reach).map(Watermark::position));
    }

    /** Only the disk knows of WAL that is not replayed yet, so this is decided before a server starts. */
    private static Optional<Flaw> rolledBack(Round round) {
        int generation = round.data().mark().orElseThrow().generation();
        int timeline = round.data().timeline();
        long end = round.data().onDisk().walEnd();
        return Watermark.of(round.view()).filter(had -> generation < had.generation() && generation > 0
                        || timeline < had.timeline() || timeline == had.timeline() && end < had.position())
                .or(() -> ofMemberAhead(round, end)).filter(_ -> end > 0)
                .map(had -> new Flaw(Kind.REPLACED, round.options.data() + " is an old copy: its WAL ends at "
                        + place(end, timeline) + ", but had reached " + place(had.position(), had.timeline())));
    }

    /** The WAL that the last primary must have had, if a member has published more than it has now. */
    static Optional<Watermark> ofMemberAhead(Round round) {
        long end = round.data().onDisk().walEnd();
        return ofMemberAhead(round, round.facts.evidence().scan().map(scan -> Math.min(end, scan.reach())).orElse(end));
    }

    private static Optional<Watermark> ofMemberAhead(Round round, long end) {
        var record = round.record();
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
