package org.quorate.benchmarks.lock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LongSummaryStatistics;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;

/** A pattern of locking. Clients are spread over the three nodes, and every grant is checked to be exclusive. */
enum Workload {
    ALONE("one client, one name", 1, 1),
    MANY_NAMES("16 clients, 100,000 names", 16, 100_000),
    HANDOFF("8 clients, one name", 8, 1),
    MOVED("a lock that moved here", 1, 1);

    private final String title;
    private final int clients;
    private final int names;

    /** Lock and unlock pairs a second, and the most grants of a client divided by the fewest. */
    record Result(double rate, double unfairness) {}

    Workload(String title, int clients, int names) {
        this.title = title;
        this.clients = clients;
        this.names = names;
    }

    String title() {
        return title;
    }

    Result run(LockService service, Duration length) throws Exception {
        var prefix = names == 1 ? System.nanoTime() + "-" : "name-";
        if (this == MOVED) {
            try (var first = service.connect(2)) {
                first.withLock(prefix + 0, () -> { });
            }
        }
        var holders = new AtomicIntegerArray(names);
        var connected = new ArrayList<LockService.Client>();
        for (int i = 0; i < clients; i++) {
            connected.add(service.connect(i % 3 + 1));
        }
        try (var threads = Executors.newFixedThreadPool(clients)) {
            // All start together, or the first would have the lock to itself for a while.
            long start = System.nanoTime() + Duration.ofMillis(30).toNanos();
            var counts = new ArrayList<Future<Long>>();
            connected.forEach(client -> counts.add(threads.submit(() -> use(client, prefix, holders, start, length))));
            var grants = new LongSummaryStatistics();
            for (var count : counts) {
                grants.accept(count.get());
            }
            return new Result(grants.getSum() * 1e9 / length.toNanos(), (double) grants.getMax() / grants.getMin());
        }
    }

    private long use(LockService.Client client, String prefix, AtomicIntegerArray holders, long start, Duration length)
            throws Exception {
        var random = new SplittableRandom();
        TimeUnit.NANOSECONDS.sleep(start - System.nanoTime());
        try (client) {
            long grants = 0;
            for (; System.nanoTime() - start < length.toNanos(); grants++) {
                int name = random.nextInt(names);
                client.withLock(prefix + name, () -> {
                    if (holders.incrementAndGet(name) != 1 || holders.decrementAndGet(name) != 0) {
                        throw new IllegalStateException("two clients hold " + prefix + name);
                    }
                });
            }
            return grants;
        }
    }
}
