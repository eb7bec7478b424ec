package org.quorate.rgmanager.core.traversal;

/** How many status checks may run at once on this node; shared by all its traversals. */
public final class CheckSlots {
    private final int limit;
    /** Status checks that are running; only urgent ones take it above {@link #limit}. */
    private int taken;

    private CheckSlots(int limit) {
        this.limit = limit;
    }

    /** As many as like. */
    public static CheckSlots unlimited() {
        return new CheckSlots(Integer.MAX_VALUE);
    }

    /** At most so many, {@code rm/@status_child_max}; at least 1. */
    public static CheckSlots of(int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("at most " + limit + " status checks");
        }
        return new CheckSlots(limit);
    }

    public int limit() {
        return limit;
    }

    public boolean hasFree() {
        return taken < limit;
    }

    /** Takes a slot if one is free. An urgent check always gets one, or routine checks could delay a recovery. */
    boolean take(boolean urgent) {
        if (!hasFree() && !urgent) {
            return false;
        }
        taken++;
        return true;
    }

    void giveBack() {
        assert taken > 0 : "a slot for a status check was given back that nobody took";
        taken--;
    }
}
