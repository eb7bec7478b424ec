package org.quorate.postgres.core.fact;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code quorate.generation}, which marks a data directory as the cluster's. Format 1, of release 0.3.0, has
 * the first two phases; format 3 adds {@link Phase#MANUAL} to those of format 2, format 4 {@link Phase#DIVERGED},
 * and format 5 {@link Phase#DAMAGED}.
 *
 * @param generation the last one in which the copy followed the primary, or was it
 * @param detail     a number that some phases need; else 0
 */
public record Mark(int generation, Phase phase, int detail) {
    /** Older than every generation, so that only a clone repairs the copy. */
    public static final Mark OUTDATED = of(0, Phase.FOLLOWING);

    private static final Pattern FORM = Pattern.compile(
            "([0-9]{1,9})(?: (promoting|carried|forked|adopted|restored|manual|diverged|damaged)(?: ([0-9]{1,9}))?)?");

    /** How far the copy can be trusted. */
    public enum Phase {
        /** It has {@code standby.signal}, unless somebody has made it writable by hand. */
        FOLLOWING,
        /** Its promotion is in the record before it happens. */
        PROMOTING,
        /**
         * Later records have named it, up to the generation in the detail, but it has seen none of their primaries. So
         * those records may not be on the disks, and a cold start may go back behind them.
         */
        CARRIED,
        /**
         * It has every commit of its generation, and may have begun a timeline that the record does not know. The
         * detail is its timeline before that.
         */
        FORKED,
        /** It is to become the database whatever the record says; the generation is the one that it will begin. */
        ADOPTED,
        /** It came from a backup while the record named its node, so it is not the copy that the record means. */
        RESTORED,
        /**
         * Somebody has made it writable by hand. The detail is the generation of the record that lacks its commits, or
         * 0 if its server could acknowledge none.
         */
        MANUAL,
        /** Its WAL differs from the primary's on the same timeline, which neither PostgreSQL nor pg_rewind can see. */
        DIVERGED,
        /** It could not replay WAL that it was known to have had, and its disk alone no longer shows that. */
        DAMAGED
    }

    /** For a phase without a detail. */
    public static Mark of(int generation, Phase phase) {
        return new Mark(generation, phase, 0);
    }

    /** Empty if the text is damaged. */
    public static Optional<Mark> parse(String text) {
        return Optional.of(FORM.matcher(text.strip())).filter(Matcher::matches).map(form -> new Mark(
                Integer.parseInt(form.group(1)),
                form.group(2) == null ? Phase.FOLLOWING : Phase.valueOf(form.group(2).toUpperCase(Locale.ROOT)),
                form.group(3) == null ? 0 : Integer.parseInt(form.group(3))));
    }

    /** The inverse of {@link #parse}. */
    public String text() {
        return generation + (phase == Phase.FOLLOWING ? "" : " " + phase.name().toLowerCase(Locale.ROOT))
                + (detail == 0 ? "" : " " + detail);
    }

    /** Whether the data directory must have {@code standby.signal} with this mark. */
    public boolean needsStandbySignal() {
        return phase == Phase.FOLLOWING || phase == Phase.CARRIED || phase == Phase.RESTORED
                || phase == Phase.DIVERGED || phase == Phase.DAMAGED;
    }
}
