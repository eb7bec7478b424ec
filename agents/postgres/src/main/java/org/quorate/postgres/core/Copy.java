package org.quorate.postgres.core;

import java.util.List;
import java.util.Optional;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.PrimaryRecord;

/**
 * The data directory, as the record judges it.
 *
 * @param why  for {@link Kind#FOREIGN}; to be read behind the directory's name
 * @param flaw only for {@link Kind#OURS}
 */
record Copy(Kind kind, String why, Optional<Flaw> flaw, Data data, PrimaryRecord record, String self) {
    /** Only the first three are ever overwritten without a request. */
    enum Kind {
        EMPTY,
        /** A copy of the recorded database, which the cluster has run. */
        OURS,
        /** The same, but a rewind did not finish. */
        BROKEN,
        /** A standby of that database that somebody else has made. It may follow the primary. */
        UNMARKED,
        FOREIGN
    }

    static Copy of(Round round) {
        var data = round.data();
        String why = whyForeign(data, round.record(), round.self());
        Kind kind;
        if (data.content() == Data.Content.EMPTY) {
            kind = Kind.EMPTY;
        } else if (data.has(Data.Flag.REWINDING) && data.mark().isPresent()
                && List.of("", round.record().system()).contains(data.control().system())) {
            kind = Kind.BROKEN;
        } else {
            kind = !why.isEmpty() ? Kind.FOREIGN : data.mark().isPresent() ? Kind.OURS : Kind.UNMARKED;
        }
        return new Copy(kind, why, kind == Kind.OURS ? Flaw.of(round) : Optional.empty(), data, round.record(),
                round.self());
    }

    private static String whyForeign(Data data, PrimaryRecord record, String self) {
        if (data.content() != Data.Content.DATABASE) {
            return "holds files that are no database";
        }
        if (!data.control().system().equals(record.system())) {
            return "holds another database";
        }
        boolean unrecorded = data.mark().filter(mark -> mark.phase() == Mark.Phase.MANUAL
                || mark.phase() == Mark.Phase.ADOPTED
                        && (mark.generation() != record.generation() || !record.primary().equals(self))).isPresent();
        if (unrecorded || ranByHandAfterPromotion(data) || !data.has(Data.Flag.STANDBY_SIGNAL)
                && data.mark().map(Mark::needsStandbySignal).orElse(true)) {
            return "was writable outside the cluster";
        }
        return data.mark().filter(mark -> mark.generation() > record.generation()).isPresent()
                ? "is newer than the cluster's record" : "";
    }

    /** The marks of a promotion excuse a missing {@code standby.signal}, but not for a server that others started. */
    static boolean ranByHandAfterPromotion(Data data) {
        return data.has(Data.Flag.STARTED_BY_HAND) && !data.has(Data.Flag.STANDBY_SIGNAL) && data.mark()
                .filter(mark -> mark.phase() == Mark.Phase.FORKED || mark.phase() == Mark.Phase.PROMOTING).isPresent();
    }

    Mark mark() {
        return data.mark().orElseThrow();
    }

    /** The mark of a copy that follows this generation's primary. */
    Mark currentMark() {
        return Mark.of(record.generation(), Mark.Phase.FOLLOWING);
    }

    boolean isNamed() {
        return record.nodes().contains(self);
    }

    /** Whether the record vouches for this copy. One that was restored from a backup is not the one that it means. */
    boolean isListed() {
        return kind == Kind.OURS && flaw.isEmpty() && isMeantByRecord() && !hasLeftTimeline();
    }

    /** Whether it has WAL of a promotion that the cluster did not make. */
    boolean hasLeftTimeline() {
        return data.mark().equals(Optional.of(currentMark())) && data.timeline() > record.timeline();
    }

    /** Whether this is the copy that the record names, whatever was done to it since. It must have a mark. */
    boolean isMeantByRecord() {
        if (!isNamed() || data.has(Data.Flag.BACKUP)) {
            return false;
        }
        return switch (mark().phase()) {
            case FOLLOWING, PROMOTING, ADOPTED -> mark().generation() >= record.generation() - 1;
            case CARRIED -> mark().detail() >= record.generation() - 1;
            case FORKED -> mark().generation() == record.generation() || !isForked();
            case MANUAL -> Math.max(mark().generation(), mark().detail()) >= record.generation();
            case RESTORED, DIVERGED, DAMAGED -> false;
        };
    }

    /** Whether it may have WAL of a timeline that the record does not know. */
    boolean isForked() {
        return kind == Kind.OURS && mark().phase() == Mark.Phase.FORKED
                && !(record.primary().equals(self) && mark().generation() == record.generation() - 1);
    }

    /** Whether it is the last primary, and has stopped cleanly. It can then go on without a recovery. */
    boolean isResumable() {
        return isListed() && !isForked() && record.primary().equals(self) && data.hasStoppedCleanly();
    }

    /** Whether the cluster has begun to promote it, and has not finished. */
    boolean hasUnfinishedPromotion() {
        return kind == Kind.OURS && mark().phase() == Mark.Phase.PROMOTING;
    }

    /** Whether it waits for a clone with the mark of a promotion, and {@link Mark#OUTDATED} would say as much. */
    boolean hasLostPromotion() {
        return needsClone() && !mark().needsStandbySignal() && Mark.OUTDATED.generation() < record.oldest();
    }

    /** Whether the number of its timeline may have been used again. pg_rewind could not tell the two apart. */
    boolean needsClone() {
        return kind == Kind.OURS && !isListed()
                && (isForked() || mark().generation() < record.oldest() || data.timeline() > record.timeline());
    }
}
