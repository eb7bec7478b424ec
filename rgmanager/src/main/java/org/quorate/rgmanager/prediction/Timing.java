package org.quorate.rgmanager.prediction;

import java.time.Duration;
import java.util.Optional;
import org.quorate.time.Chance;

/**
 * The durations of one prediction. In variation 0, all calls take equally long; the others draw from their number.
 * Chance seldom reaches the extremes, so they are fixed: in variation 0 every lock waits for the last fencing, and in
 * the next two, one for each order of the victims, every start that can overtake a fencing does.
 */
final class Timing {
    private static final int MOST_VARIATIONS = 12;
    /** Bounds the product of services, nodes and variations. */
    private static final int WORK = 2_000;
    private static final Duration SLOW_FENCING = Duration.ofSeconds(8);

    private final Optional<Chance> chance;
    private final boolean startsOvertake;

    Timing(int variation) {
        startsOvertake = variation == 1 || variation == 2;
        chance = Optional.of(Chance.of(variation)).filter(_ -> variation != 0);
    }

    /** How many variations are tried where starts can race. */
    static int variations(int services, int managers) {
        return managers < 2 ? 1 : Math.max(2, affordable(services, managers));
    }

    /** How many are tried where a race decides only on which node a service runs. */
    static int affordable(int services, int managers) {
        return managers < 2 ? 1 : Math.clamp(WORK / (1 + services * managers), 1, MOST_VARIATIONS);
    }

    Duration agent() {
        return Duration.ofMillis(chance.map(one -> 1 << one.between(2, 7)).orElse(20));
    }

    Duration fencing() {
        return startsOvertake ? SLOW_FENCING
                : Duration.ofMillis(chance.map(one -> 1 << one.between(2, 10)).orElse(1000));
    }

    /** Until a manager hears of an update. */
    Duration update() {
        return Duration.ofMillis(chance.map(one -> 1 << one.between(0, 10)).orElse(1));
    }

    Duration lock() {
        return Duration.ofMillis(chance.map(one -> one.between(1, 8)).orElse(1));
    }

    /** Whether a free lock is mastered by a victim, and so waits for its fencing. */
    boolean isMasteredByVictim() {
        return !startsOvertake && chance.map(one -> one.permille(500)).orElse(true);
    }
}
