package org.quorate.tools.admin.walk;

import java.util.HashMap;
import java.util.Map;
import org.quorate.walk.Journal;

/** Writes the outages of the services into the journal, for as long as the walk lasts. Any thread may call it. */
final class OutageWatch {
    private final Journal journal;
    /** The node of each service that runs. */
    private final Map<String, String> owners = new HashMap<>();
    /** When each node was reset by the present step. The cluster notices that only later. */
    private final Map<String, Long> resets = new HashMap<>();

    OutageWatch(Journal journal) {
        this.journal = journal;
    }

    /** A service runs on this node now, or on none. A migration is an outage without length. */
    synchronized void changed(String service, String node, long nowMs) {
        String before = node.isEmpty() ? owners.remove(service) : owners.put(service, node);
        if (before != null && !before.equals(node)) {
            journal.down(service, before, resets.getOrDefault(before, nowMs));
        }
        if (!node.isEmpty()) {
            journal.up(service, node, nowMs);
        }
    }

    /** The present step has reset a node. If it has not hit it after all, its services have no outage. */
    synchronized void reset(String node, long atMs) {
        resets.put(node, atMs);
        journal.outages(atMs).stream().filter(one -> one.lasts() && one.from().equals(node))
                .forEach(one -> journal.down(one.service(), node, atMs));
    }

    /** A node is known to be gone, although the records of its services may not say so yet. */
    synchronized void gone(String node, long nowMs) {
        Map.copyOf(owners).forEach((service, owner) -> changed(service, owner.equals(node) ? "" : owner, nowMs));
    }

    synchronized void stepEnded() {
        resets.clear();
    }
}
