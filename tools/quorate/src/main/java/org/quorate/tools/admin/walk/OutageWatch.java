package org.quorate.tools.admin.walk;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.walk.Journal;
import org.quorate.walk.Outage;

/**
 * Notes in the journal which services go down and where they come back, since the next steps depend on that at once.
 * It measures nothing: {@link RecordedOutages} puts the history's times in the place of its own. Any thread may call
 * it.
 */
final class OutageWatch {
    /** A service's record has the time of its start in whole seconds, and by another clock. */
    private static final long SAME_START_MS = 2000;

    private final Journal journal;
    /** The last sign of the previous driver. */
    private final long watchedMs;
    /** The node of each service that runs. */
    private final Map<String, String> owners = new HashMap<>();
    /** For each service that has not been seen to run yet, an absent node that may alone know of its end. */
    private final Map<String, String> witnesses = new HashMap<>();

    OutageWatch(Journal journal) {
        this.journal = journal;
        watchedMs = journal.drivenMs();
    }

    /** This node's record cannot be read. If one of these services has started anew, it may have ended there. */
    synchronized void lacksRecordOf(String node, List<String> services) {
        services.forEach(service -> witnesses.put(service, node));
    }

    /** A service runs on this node now, or on none. A migration is an outage without length. */
    synchronized void changed(String service, String node, long nowMs) {
        String before = node.isEmpty() ? owners.remove(service) : owners.put(service, node);
        if (before != null && !before.equals(node)) {
            journal.down(service, before, nowMs);
        }
        if (!node.isEmpty()) {
            noteUnseenEnd(service, nowMs);
            journal.up(service, node, nowMs);
        }
    }

    /** A start that no known outage explains ends one that counts from when the service was last watched. */
    private void noteUnseenEnd(String service, long startedMs) {
        String witness = witnesses.remove(service);
        if (witness == null || journal.isDown(service)) {
            return;
        }
        long ranMs = journal.outages(0).stream().filter(one -> one.service().equals(service))
                .mapToLong(Outage::endedMs).reduce(watchedMs, Math::max);
        if (startedMs > ranMs + SAME_START_MS) {
            journal.down(service, witness, ranMs);
        }
    }

    /** A node is known to be gone, although the records of its services may not say so yet. */
    synchronized void gone(String node, long nowMs) {
        Map.copyOf(owners).forEach((service, owner) -> changed(service, owner.equals(node) ? "" : owner, nowMs));
    }
}
