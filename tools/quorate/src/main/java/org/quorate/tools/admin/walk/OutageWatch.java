package org.quorate.tools.admin.walk;

import java.util.HashMap;
import java.util.Map;
import org.quorate.walk.Journal;

/**
 * Notes in the journal which services go down and where they come back, since the next steps depend on that at once.
 * It measures nothing: {@link RecordedOutages} puts the history's times in the place of its own. Any thread may call
 * it.
 */
final class OutageWatch {
    private final Journal journal;
    /** The node of each service that runs. */
    private final Map<String, String> owners = new HashMap<>();

    OutageWatch(Journal journal) {
        this.journal = journal;
    }

    /** A service runs on this node now, or on none. A migration is an outage without length. */
    synchronized void changed(String service, String node, long nowMs) {
        String before = node.isEmpty() ? owners.remove(service) : owners.put(service, node);
        if (before != null && !before.equals(node)) {
            journal.down(service, before, nowMs);
        }
        if (!node.isEmpty()) {
            journal.up(service, node, nowMs);
        }
    }

    /** A node is known to be gone, although the records of its services may not say so yet. */
    synchronized void gone(String node, long nowMs) {
        Map.copyOf(owners).forEach((service, owner) -> changed(service, owner.equals(node) ? "" : owner, nowMs));
    }
}
