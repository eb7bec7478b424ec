package org.quorate.dlm.core;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.api.dlm.LockResource;
import org.quorate.dlm.core.LocalLock.Phase;
import org.quorate.dlm.core.message.Rendezvous;
import org.quorate.protocol.cman.NodeId;

/**
 * This node's unanswered requests to other nodes in this epoch. A master answers each operation at
 * once, if only by saying that it waits in a queue, and in the order in which they were sent: so the last one tells of
 * all before it.
 */
final class PendingRequests {
    /** Resources whose master the directory was asked for. */
    private final SequencedSet<LockResource> lookups = new LinkedHashSet<>();
    /** By master, the last operation that it was sent. */
    private final Map<NodeId, LocalLock> lastSent = new TreeMap<>();
    /** What was unanswered at the last look. */
    private final Map<NodeId, Operation> sentBefore = new TreeMap<>();
    /** A copy of {@link #lookups} at the last look; empty in a new epoch. */
    private List<LockResource> lookupsBefore = List.of();

    private record Operation(LocalLock lock, int turn) {
        boolean isUnanswered() {
            return lock.phase == Phase.SENT && lock.turn == turn;
        }
    }

    /** Whether the directory has to be asked: it is not being asked already. */
    boolean lookUp(LockResource resource) {
        return lookups.add(resource);
    }

    void lookedUp(LockResource resource) {
        lookups.remove(resource);
    }

    boolean isLookingUp(LockResource resource) {
        return lookups.contains(resource);
    }

    /** An operation goes to another node. */
    void sent(NodeId master, LocalLock lock) {
        lastSent.put(master, lock);
    }

    /** A node says that it is no master: what it was sent is sent to another. */
    void refusedBy(NodeId master) {
        lastSent.remove(master);
        sentBefore.remove(master);
    }

    /** A new epoch: nothing that was asked will be answered. */
    void clear() {
        lookups.clear();
        lastSent.clear();
        sentBefore.clear();
        lookupsBefore = List.of();
    }

    /**
     * Nodes that have not answered what they had been asked when this was called last.
     *
     * @param directory nodes that the directory is spread over
     * @param answers   whether the directory answers at once; it does not while a resource may be a victim's
     */
    SortedSet<NodeId> sinceLastLook(SortedSet<NodeId> directory, boolean answers) {
        var silent = new TreeSet<NodeId>();
        sentBefore.forEach((master, operation) -> {
            if (operation.isUnanswered()) {
                silent.add(master);
            }
        });
        if (answers) {
            lookupsBefore.stream().filter(lookups::contains)
                    .forEach(resource -> silent.add(Rendezvous.directoryOf(resource, directory)));
        }
        lastSent.values().removeIf(lock -> lock.phase != Phase.SENT);
        sentBefore.clear();
        lastSent.forEach((master, lock) -> sentBefore.put(master, new Operation(lock, lock.turn)));
        lookupsBefore = new ArrayList<>(lookups);
        return silent;
    }
}
