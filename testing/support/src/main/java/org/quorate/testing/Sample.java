package org.quorate.testing;

/**
 * The share of a long test that a plain {@code mvn test} runs, so that a newcomer soon has a result. The nightly, and
 * any run that names its tests, runs all of it.
 */
public final class Sample {
    private static final int ONE_IN = 5;

    private Sample() {}

    /** Whether this run takes only a sample. */
    public static boolean isTaken() {
        return Boolean.getBoolean("quorate.sample");
    }

    /** How many of so many seeds or rounds to run; at least one. */
    public static int of(long all) {
        return Math.toIntExact(isTaken() ? Math.ceilDiv(all, ONE_IN) : all);
    }
}
