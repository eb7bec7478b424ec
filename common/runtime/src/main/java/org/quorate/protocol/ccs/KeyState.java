package org.quorate.protocol.ccs;

import java.util.Objects;

/**
 * The cluster keys that a node holds, by their ids. An id reveals nothing of its key.
 *
 * @param oldest   the key that is being replaced, or the only one
 * @param newest   the key that replaces it, or the only one
 * @param switched whether {@code newest} is the one in {@code authkey}
 */
public record KeyState(String oldest, String newest, boolean switched) {
    /** The state of a node that has no key. */
    public static final KeyState NONE = of("");

    public KeyState {
        oldest = Objects.requireNonNullElse(oldest, "");
        newest = Objects.requireNonNullElse(newest, "");
    }

    /** One key. */
    public static KeyState of(String key) {
        return new KeyState(key, key, true);
    }

    /** Whether a change is under way, or was interrupted. */
    public boolean changing() {
        return !oldest.equals(newest);
    }

    /** Whether the node accepts this key. */
    public boolean holds(String key) {
        return oldest.equals(key) || newest.equals(key);
    }
}
