package org.quorate.tools.pacemaker.cib;

import java.math.BigInteger;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** Pacemaker's scores: whole numbers that end at a million, which means "must". */
public final class Score {
    /** Must; its negation is must not. */
    public static final int INFINITY = 1_000_000;

    private static final Pattern ABSOLUTE = Pattern.compile("[+-]?INF(INITY)?");
    private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]{1,40}");

    private Score() {}

    /** A score or count; empty if the text is neither. */
    public static OptionalInt parse(String text) {
        String word = text.strip().toUpperCase(Locale.ROOT);
        if (ABSOLUTE.matcher(word).matches()) {
            return OptionalInt.of(word.startsWith("-") ? -INFINITY : INFINITY);
        }
        if (!NUMBER.matcher(word).matches()) {
            return OptionalInt.empty();
        }
        var limit = BigInteger.valueOf(INFINITY);
        return OptionalInt.of(new BigInteger(word).min(limit).max(limit.negate()).intValue());
    }

    /** The sum, in which "must not" beats "must". */
    public static int add(int one, int other) {
        if (one == -INFINITY || other == -INFINITY) {
            return -INFINITY;
        }
        return one == INFINITY || other == INFINITY ? INFINITY : Math.clamp((long) one + other, -INFINITY, INFINITY);
    }

    /** Whether it is a must or a must not. */
    public static boolean isAbsolute(int score) {
        return Math.abs(score) == INFINITY;
    }
}
