package org.quorate.dlm.peer;

/**
 * Whether a connection still passes frames both ways, and the rules for choosing between two. It counts ticks and not
 * time, so a pause of this dlmd is held against neither.
 */
final class RouteProbe {
    /** Ticks in a token timeout. */
    static final int TICKS = 20;

    /** Ticks without an answer after which a connection is pinged, avoided, and opened anew. */
    private static final int PING = 2;
    private static final int STALLED = 3;
    private static final int DEAD = 6;

    /** Ticks since the last answer. */
    private int silence;
    /** Ticks since it was last stalled, at most {@link #TICKS}. */
    private int steady;

    void answered() {
        silence = 0;
    }

    /** Counts a tick; whether to send a ping now. One is enough, since TCP repeats it. */
    boolean tick() {
        silence = Math.min(silence + 1, DEAD);
        steady = isStalled() ? 0 : Math.min(steady + 1, TICKS);
        return silence == PING;
    }

    private boolean isStalled() {
        return silence >= STALLED;
    }

    /** Whether messages should move from this connection to the other. They return to link 1 once it is steady. */
    boolean yieldsTo(RouteProbe other, boolean otherIsFirst) {
        return !other.isStalled() && (isStalled() || (otherIsFirst && other.steady == TICKS));
    }

    /** Whether to close this one: TCP would retry ever more rarely. Not if the peer itself is silent. */
    boolean isDeadBeside(RouteProbe other) {
        return silence == DEAD && other.steady >= STALLED;
    }
}
