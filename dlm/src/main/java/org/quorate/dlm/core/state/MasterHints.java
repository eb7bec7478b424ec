package org.quorate.dlm.core.state;

import java.util.Optional;
import org.quorate.api.dlm.LockResource;
import org.quorate.dlm.core.message.Rendezvous;
import org.quorate.protocol.cman.NodeId;

/**
 * A cache of remote masters. It stores hashes in place of names, so a look-up reads one cache line and the collector
 * has nothing to trace. A hint may be wrong; the node then answers that it is not the master.
 */
public final class MasterHints {
    private static final int BUCKET = 8;

    private final int mostSlots;
    /** Buckets, each newest first. A slot has a hash in its upper half and a node id in the lower, or is 0. */
    private long[] slots = new long[BUCKET];

    /** A cache that keeps nearly all of this many hints, and always the latest. */
    public MasterHints(int capacity) {
        mostSlots = 2 * capacity;
    }

    public Optional<NodeId> find(LockResource resource) {
        int slot = slotOf(Rendezvous.fingerprint(resource));
        return slot < 0 ? Optional.empty() : Optional.of(new NodeId((int) slots[slot]));
    }

    public void put(LockResource resource, NodeId master) {
        int hash = Rendezvous.fingerprint(resource);
        long hint = (long) hash << Integer.SIZE | master.number();
        int slot = slotOf(hash);
        if (slot >= 0) {
            slots[slot] = hint;
            return;
        }
        if (slots[bucketOf(hash) + BUCKET - 1] != 0 && slots.length < mostSlots) {
            grow();
        }
        insert(hint);
    }

    /** Forgets a hint if it names this node, and returns whether it did. */
    public boolean remove(LockResource resource, NodeId master) {
        int slot = slotOf(Rendezvous.fingerprint(resource));
        if (slot < 0 || (int) slots[slot] != master.number()) {
            return false;
        }
        int last = slot | BUCKET - 1;
        for (; slot < last; slot++) {
            slots[slot] = slots[slot + 1];
        }
        slots[last] = 0;
        return true;
    }

    public void clear() {
        slots = new long[BUCKET];
    }

    private void grow() {
        var old = slots;
        slots = new long[2 * old.length];
        for (int slot = old.length - 1; slot >= 0; slot--) {
            if (old[slot] != 0) {
                insert(old[slot]);
            }
        }
    }

    private void insert(long hint) {
        int first = bucketOf(hashIn(hint));
        for (int slot = first + BUCKET - 1; slot > first; slot--) {
            slots[slot] = slots[slot - 1];
        }
        slots[first] = hint;
    }

    private int slotOf(int hash) {
        int first = bucketOf(hash);
        for (int slot = first; slot < first + BUCKET && slots[slot] != 0; slot++) {
            if (hashIn(slots[slot]) == hash) {
                return slot;
            }
        }
        return -1;
    }

    private int bucketOf(int hash) {
        return hash * BUCKET & slots.length - 1;
    }

    private static int hashIn(long hint) {
        return (int) (hint >> Integer.SIZE);
    }
}
