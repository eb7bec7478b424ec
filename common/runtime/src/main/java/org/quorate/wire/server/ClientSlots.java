package org.quorate.wire.server;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A bounded set of threads that serve clients. A newcomer always gets a slot: the user who has the most loses the
 * oldest. So idle connections keep nobody out, and need no timer.
 */
final class ClientSlots {
    private final int size;
    /** The user of each thread, oldest first. */
    private final Map<Thread, String> users = new LinkedHashMap<>();

    ClientSlots(int size) {
        this.size = size;
    }

    /** Interrupts the thread that loses its slot, which closes its channel. */
    synchronized void take(Thread thread, String user) {
        users.put(thread, user);
        if (users.size() > size) {
            var loser = users.keySet().stream()
                    .max(Comparator.comparingInt(one -> Collections.frequency(users.values(), users.get(one))))
                    .orElseThrow();
            users.remove(loser);
            loser.interrupt();
        }
    }

    synchronized void release(Thread thread) {
        users.remove(thread);
    }

    synchronized void interruptAll() {
        users.keySet().forEach(Thread::interrupt);
    }
}
