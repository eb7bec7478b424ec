package org.quorate.conga.http;

import java.util.HashMap;
import java.util.Map;

/** A number of places, of which one address can take only half. Any thread may use it. */
public final class Quota {
    private final int most;
    /** The places that each address has taken; never 0. */
    private final Map<String, Integer> taken = new HashMap<>();
    private int total;

    public Quota(int most) {
        this.most = most;
    }

    public synchronized boolean tryAcquire(String address) {
        if (total >= most || taken.getOrDefault(address, 0) >= most / 2) {
            return false;
        }
        total++;
        taken.merge(address, 1, Integer::sum);
        return true;
    }

    public synchronized void release(String address) {
        total--;
        taken.compute(address, (_, count) -> count == 1 ? null : count - 1);
    }
}
