package org.quorate.conga.security;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.quorate.conga.http.ApiException;

/** Slows down password guessing: from the fifth failure on, an account or address waits 2, 4, ... 256 seconds. */
public final class Throttle {
    private static final int FREE_FAILURES = 4;
    private static final int MOST_KEYS = 10_000;
    private static final Duration MEMORY = Duration.ofMinutes(15);

    private final InstantSource clock;
    private final SequencedMap<String, Failures> failures = new LinkedHashMap<>();
    /** Hashing is expensive, and cluster daemons may share the machine. */
    private final Semaphore checks = new Semaphore(2, true);

    private record Failures(int count, Instant blockedUntil) {}

    /** A check of a credential. */
    @FunctionalInterface
    public interface Check {
        boolean passes() throws IOException;
    }

    public Throttle(InstantSource clock) {
        this.clock = clock;
    }

    /** Runs the check, or refuses with status 429 while one of the keys is blocked. */
    public boolean attempt(List<String> keys, Check check) throws IOException, InterruptedException {
        if (!checks.tryAcquire(10, TimeUnit.SECONDS)) {
            throw new ApiException(429, "busy", "too many log-ins at once; try again");
        }
        try {
            keys.forEach(this::requireUnblocked);
            boolean passed = check.passes();
            if (!passed) {
                keys.forEach(this::countFailure);
            }
            return passed;
        } finally {
            checks.release();
        }
    }

    private synchronized void requireUnblocked(String key) {
        var known = failures.get(key);
        if (known != null && clock.instant().isBefore(known.blockedUntil())) {
            throw new ApiException(429, "locked", "too many failed attempts; try again in "
                    + Math.ceilDiv(known.blockedUntil().toEpochMilli() - clock.millis(), 1000) + " s");
        }
    }

    private synchronized void countFailure(String key) {
        var now = clock.instant();
        var known = failures.remove(key);
        int count = known == null || known.blockedUntil().plus(MEMORY).isBefore(now) ? 1 : known.count() + 1;
        failures.put(key, new Failures(count,
                count <= FREE_FAILURES ? now : now.plusSeconds(1L << Math.min(count - FREE_FAILURES, 8))));
        if (failures.size() > MOST_KEYS) {
            failures.pollFirstEntry();
        }
    }
}
