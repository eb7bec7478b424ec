package org.quorate.postgres.core.proof;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The commit records in a stretch of WAL, with the earliest and the latest of their times. */
public record Commits(long count, Instant first, Instant last) {
    /** None; its times mean nothing. */
    public static final Commits NONE = new Commits(0, Instant.EPOCH, Instant.EPOCH);

    /** A single one. */
    public static Commits at(Instant time) {
        return new Commits(1, time, time);
    }

    /** Those of both stretches. */
    public Commits and(Commits others) {
        if (count == 0 || others.count == 0) {
            return count == 0 ? others : this;
        }
        return new Commits(count + others.count, first.isBefore(others.first) ? first : others.first,
                last.isAfter(others.last) ? last : others.last);
    }

    /** The time from the first to the last. */
    public Duration span() {
        return Duration.between(first, last);
    }

    /** For a message. */
    public String text() {
        if (count <= 1) {
            return count == 0 ? "no commits" : "1 commit of " + first.truncatedTo(ChronoUnit.SECONDS);
        }
        return count + " commits from " + first.truncatedTo(ChronoUnit.SECONDS) + " to "
                + last.truncatedTo(ChronoUnit.SECONDS);
    }
}
