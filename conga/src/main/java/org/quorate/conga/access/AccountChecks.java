package org.quorate.conga.access;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.quorate.conga.host.SystemAccounts;
import org.quorate.conga.http.ApiException;

/** Asks the system whether its accounts may still be used, and remembers each answer for less than a minute. */
final class AccountChecks {
    /** Leaves time for an event stream to notice within the minute. */
    private static final Duration KEPT = Duration.ofSeconds(50);

    private final SystemAccounts system;
    private final InstantSource clock;
    private final Map<Use, Check> checks = new ConcurrentHashMap<>();

    private record Use(String user, String address) {}

    /** All requests that come while the check runs wait for its one answer. */
    private record Check(Instant began, FutureTask<Boolean> admitted) {}

    AccountChecks(SystemAccounts system, InstantSource clock) {
        this.system = system;
        this.clock = clock;
    }

    /** Checks a password, and so the account. */
    SystemAccounts.Verdict logIn(String user, String address, String password) throws IOException {
        var began = clock.instant();
        var verdict = system.logIn(user, address, password);
        if (verdict == SystemAccounts.Verdict.ACCEPTED) {
            checks.put(new Use(user, address), new Check(began, new FutureTask<>(() -> true)));
        }
        return verdict;
    }

    /** Refuses with status 503 if the system cannot be asked. */
    boolean admits(String user, String address) {
        var now = clock.instant();
        checks.values().removeIf(old -> Duration.between(old.began(), now).abs().compareTo(KEPT) >= 0);
        var admitted = checks.computeIfAbsent(new Use(user, address),
                _ -> new Check(now, new FutureTask<>(() -> system.admits(user, address)))).admitted();
        admitted.run();
        try {
            return admitted.get();
        } catch (ExecutionException failed) {
            throw new ApiException(503, "unavailable", String.valueOf(failed.getCause().getMessage()));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new ApiException(503, "unavailable", "luci is stopping");
        }
    }
}
