package org.quorate.postgres.core.fact;

/**
 * The primary's answer to a node that needs a copy, or is about to follow it.
 *
 * @param obstacle    why it cannot be copied now; empty if it can
 * @param oldestWal   the start of its oldest WAL segment
 * @param contradicts whether it lacks the last WAL of this node's copy or has other bytes there, on the same timeline
 */
public record Source(String obstacle, long oldestWal, boolean contradicts) {
    /** One that was not compared with the copy. */
    public Source(String obstacle, long oldestWal) {
        this(obstacle, oldestWal, false);
    }
}
