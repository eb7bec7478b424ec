package org.quorate.benchmarks.lock;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

/**
 * The first ten seconds of one workload, with new dlmds and a new client. Redis follows in the same process, and so
 * finds the workload's own code compiled.
 *
 * <p>{@code LockStart WORK-DIRECTORY REDIS-PORT session|client WORKLOAD}
 */
public final class LockStart {
    private static final Duration LENGTH = Duration.ofSeconds(10);

    private LockStart() {}

    /** Prints both rates. */
    public static void main(String[] words) throws Exception {
        var work = Path.of(words[0]);
        boolean session = words[2].equals("session");
        var workload = Workload.valueOf(words[3]);
        double quorate = workload.run(session ? new QuorateLocks(work, 0) : new DlmClientLocks(work), LENGTH).rate();
        double redis = workload.run(_ -> new RedisLocks(Integer.parseInt(words[1])), LENGTH).rate();
        System.out.printf(Locale.ROOT, "first 10 s, %-26s %-11s %,7.0f pairs/s, redis %,7.0f: %.2f x redis%n",
                workload.title(), session ? "LockSession" : "DlmClient", quorate, redis, quorate / redis);
    }
}
