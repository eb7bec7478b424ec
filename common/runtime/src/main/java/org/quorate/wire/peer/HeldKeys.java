package org.quorate.wire.peer;

import java.util.List;

/**
 * The cluster keys that a node holds: one, or two while the key is being changed.
 *
 * @param oldest   the key that is being replaced, or the only one
 * @param newest   the key that replaces it, or the only one
 * @param switched whether {@code newest} is the one in {@code authkey}
 */
public record HeldKeys(ClusterKey oldest, ClusterKey newest, boolean switched) {
    /** One key. */
    public static HeldKeys of(ClusterKey key) {
        return new HeldKeys(key, key, true);
    }

    /** The key in {@code authkey}. */
    public ClusterKey current() {
        return switched ? newest : oldest;
    }

    /** The keys, the newest first. */
    public List<ClusterKey> all() {
        return oldest.equals(newest) ? List.of(newest) : List.of(newest, oldest);
    }
}
