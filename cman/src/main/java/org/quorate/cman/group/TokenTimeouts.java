package org.quorate.cman.group;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * The token timeouts of all members, which differ while an update spreads. A node beats for the shortest and waits for
 * the longest, so no order of activation makes a healthy member look silent. Thread-safe.
 *
 * @param <M> a member
 */
final class TokenTimeouts<M> {
    /** The timeout of a member whose first heartbeat has not come. It may use any that this node has used. */
    static final int UNKNOWN = 0;

    private final Map<M, Long> announced = new HashMap<>();
    private long own;
    private long shortestUsed;
    private long longestUsed;

    /** All times are in milliseconds. */
    TokenTimeouts(long first) {
        own = first;
        shortestUsed = first;
        longestUsed = first;
    }

    /** This node's cluster.conf has this timeout now. */
    synchronized void use(long millis) {
        own = millis;
        shortestUsed = Math.min(shortestUsed, millis);
        longestUsed = Math.max(longestUsed, millis);
    }

    /** These are the other members now. */
    synchronized void follow(Collection<M> others) {
        announced.keySet().retainAll(others);
        others.forEach(member -> announced.putIfAbsent(member, (long) UNKNOWN));
    }

    /** A heartbeat names its sender's timeout; whether that is news. */
    synchronized boolean heard(M member, long millis) {
        var before = announced.replace(member, millis);
        return before != null && before != millis;
    }

    synchronized long own() {
        return own;
    }

    synchronized long shortest() {
        return all(shortestUsed).min().orElseThrow();
    }

    synchronized long longest() {
        return all(longestUsed).max().orElseThrow();
    }

    private LongStream all(long ifUnknown) {
        return LongStream.concat(LongStream.of(own),
                announced.values().stream().mapToLong(millis -> millis > UNKNOWN ? millis : ifUnknown));
    }
}
