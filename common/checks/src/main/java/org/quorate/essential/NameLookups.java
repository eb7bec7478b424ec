package org.quorate.essential;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.quorate.config.host.LocalHost;

/** Name look-ups with a time limit. A name that gets no answer in time keeps its last addresses. Any thread may ask. */
final class NameLookups {
    private final LocalHost.Resolver resolver;
    private final Duration limit;
    private final Map<String, List<InetAddress>> known = new ConcurrentHashMap<>();
    /** The latest of each name. No other begins while it runs, so a dead name server costs one thread a name. */
    private final Map<String, Lookup> lookups = new HashMap<>();

    /** A look-up, for which nobody waits beyond its deadline, by {@link System#nanoTime}. */
    private record Lookup(CountDownLatch done, long deadline) {}

    NameLookups(LocalHost.Resolver resolver, Duration limit) {
        this.resolver = resolver;
        this.limit = limit;
    }

    /** Looks all names up at the same time, and returns within the limit. */
    void refresh(Collection<String> names) {
        try {
            for (var lookup : names.stream().map(this::begin).toList()) {
                var _ = lookup.done().await(lookup.deadline() - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** The addresses that a name had last; none if it has never resolved. */
    List<InetAddress> addresses(String name) {
        return known.getOrDefault(name, List.of());
    }

    private synchronized Lookup begin(String name) {
        var last = lookups.get(name);
        if (last != null && last.done().getCount() > 0) {
            return last;
        }
        var lookup = new Lookup(new CountDownLatch(1), System.nanoTime() + limit.toNanos());
        lookups.put(name, lookup);
        // A look-up would block the carrier of a virtual thread.
        Thread.ofPlatform().daemon().name("look-up").start(() -> {
            try {
                var found = resolver.addresses(name);
                if (!found.isEmpty()) {
                    known.put(name, found);
                }
            } finally {
                lookup.done().countDown();
            }
        });
        return lookup;
    }
}
