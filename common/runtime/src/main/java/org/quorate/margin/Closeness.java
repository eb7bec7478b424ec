package org.quorate.margin;

/** The verdict on a margin. */
public enum Closeness {
    /** No peak is close to the limit. */
    CLEAR,
    /** A short delay has come close to a short limit, as can happen once on any busy machine. */
    CLOSE,
    /** A long delay has come close, or a short one has on several days. */
    DANGEROUS;

    private static final long SHORT_DELAY_MILLIS = 1000;
    private static final long LONG_DELAY_MILLIS = 2500;
    private static final int SEVERAL_DAYS = 3;

    /** Judges a record by the limit beside it. */
    public static Closeness of(Margin margin) {
        var close = margin.closeDays();
        long delay = close.stream().mapToLong(Peak::delayMillis).max().orElse(0);
        if (delay >= LONG_DELAY_MILLIS || close.size() >= SEVERAL_DAYS) {
            return DANGEROUS;
        }
        return delay >= SHORT_DELAY_MILLIS ? CLOSE : CLEAR;
    }
}
