package org.quorate.dlm.core.queue;

import java.util.LinkedHashMap;
import java.util.Map;
import org.quorate.api.dlm.LockMode;

/** Totals over the queues of a resource with several locks, so that no decision has to walk through them. */
final class QueueIndex {
    private static final LockMode[] MODES = LockMode.values();

    /** Every lock in the three queues. */
    private final Map<LockId, MasterCopy> byId = new LinkedHashMap<>(4);
    /** By mode, the locks that hold it. */
    private final int[] held = new int[MODES.length];
    /** By mode, the locks in the convert and wait queues that request it. */
    private final int[] wanted = new int[MODES.length];
    /** By mode, the locks in the grant queue that block it and have not been notified. */
    private final int[] unnotified = new int[MODES.length];
    /** The locks in the convert and wait queues that may overtake others. */
    private int unordered;

    void add(MasterCopy copy) {
        byId.put(copy.id(), copy);
        count(copy, 1);
    }

    void remove(MasterCopy copy) {
        byId.remove(copy.id());
        count(copy, -1);
    }

    private void count(MasterCopy copy, int step) {
        held[copy.granted.ordinal()] += step;
        if (copy.queue == GrantRule.Queue.GRANTED) {
            for (var mode : MODES) {
                unnotified[mode.ordinal()] += copy.needsNotice(mode) ? step : 0;
            }
        } else {
            wanted[copy.requested.ordinal()] += step;
            unordered += copy.ignoresOrder() ? step : 0;
        }
    }

    MasterCopy find(LockId id) {
        return byId.get(id);
    }

    int size() {
        return byId.size();
    }

    /** Whether a lock other than this one holds a mode that excludes the given one. */
    boolean conflicts(MasterCopy copy, LockMode mode) {
        for (var other : MODES) {
            int own = copy.queue != null && copy.granted == other ? 1 : 0;
            if (held[other.ordinal()] > own && !other.isCompatibleWith(mode)) {
                return true;
            }
        }
        return false;
    }

    boolean isWanted(LockMode mode) {
        return wanted[mode.ordinal()] > 0;
    }

    boolean anyNeedsNotice(LockMode mode) {
        return unnotified[mode.ordinal()] > 0;
    }

    boolean anyIgnoresOrder() {
        return unordered > 0;
    }
}
