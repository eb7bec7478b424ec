package org.quorate.cman.group;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** The addresses that recently sent messages sealed with a different cluster key. Thread-safe. */
final class KeyMismatches {
    /** A running cmand sends every few seconds, so a longer silence means that it has stopped or has our key. */
    private static final Duration RECENT = Duration.ofSeconds(10);
    private static final int MOST = 16;

    private final LongSupplier nanos;
    private final SortedMap<String, Long> lastHeard = new TreeMap<>();

    KeyMismatches(LongSupplier nanos) {
        this.nanos = nanos;
    }

    synchronized void heard(String address) {
        if (recent().size() < MOST || lastHeard.containsKey(address)) {
            lastHeard.put(address, nanos.getAsLong());
        }
    }

    synchronized List<String> recent() {
        long now = nanos.getAsLong();
        lastHeard.values().removeIf(heard -> now - heard > RECENT.toNanos());
        return List.copyOf(lastHeard.keySet());
    }
}
