package org.quorate.systemtest.kit;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.pollinterval.PollInterval;

/**
 * The pauses between the checks of one wait. A pause is up to twice as long as the check before it, because checks that
 * start a JVM would take most of a core from the nodes. It stays below an eighth of the wait so far, and below a
 * second, so that a state that passes soon is still seen.
 */
public final class Polling implements PollInterval {
    private static final Duration LONGEST = Duration.ofSeconds(1);

    private final Duration shortest;
    private final long waitBegan = System.nanoTime();
    /** When the current check began, by {@link System#nanoTime}. */
    private long checkBegan;

    private Polling(Duration shortest) {
        this.shortest = shortest;
        checkBegan = waitBegan + shortest.toNanos();
    }

    /** A wait for an event. Cheap checks follow each other at the shortest pause. */
    public static ConditionFactory await(String event, Duration limit, Duration shortest) {
        return Awaitility.await(event).atMost(limit).pollDelay(shortest).pollInterval(new Polling(shortest));
    }

    @Override
    public Duration next(int checks, Duration previous) {
        long now = System.nanoTime();
        long wanted = Math.min(2 * (now - checkBegan), (now - waitBegan) / 8);
        long pause = Math.clamp(wanted, shortest.toNanos(), LONGEST.toNanos());
        checkBegan = now + pause;
        return Duration.ofNanos(pause);
    }
}
