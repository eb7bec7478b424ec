package org.quorate.rgmanager.core.policy;

import java.time.Duration;

/** The pauses between attempts to start a service. */
public final class RetrySchedule {
    private static final Duration FIRST_DELAY = Duration.ofSeconds(10);
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(5);
    private static final Duration AFTER_REFUSAL = Duration.ofMillis(100);
    private static final Duration AFTER_PASSING_REFUSALS = Duration.ofSeconds(3);

    private RetrySchedule() {}

    /** The delay after so many rounds in which every start failed. */
    public static Duration delay(int rounds) {
        return rounds == 0 ? Duration.ZERO : doubled(FIRST_DELAY, rounds, LONGEST_DELAY);
    }

    /**
     * The delay after so many requests in a row have changed nothing.
     *
     * @param passing whether the last refusal says that its cause passes
     */
    public static Duration afterRefusals(int refusals, boolean passing) {
        return doubled(AFTER_REFUSAL, refusals, passing ? AFTER_PASSING_REFUSALS : LONGEST_DELAY);
    }

    private static Duration doubled(Duration first, int times, Duration longest) {
        var delay = first;
        for (int time = 1; time < times && delay.compareTo(longest) < 0; time++) {
            delay = delay.multipliedBy(2);
        }
        return delay.compareTo(longest) < 0 ? delay : longest;
    }
}
