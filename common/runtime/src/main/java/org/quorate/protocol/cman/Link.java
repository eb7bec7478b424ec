package org.quorate.protocol.cman;

import java.util.Objects;

/**
 * One of the two links between the local node and a node. For the local node itself, it is the state of its interface.
 *
 * @param number      1 for the node's name, 2 for its {@code altname}
 * @param name        the node's name on this link
 * @param address     as a number; empty if the name does not resolve
 * @param state       {@link #UP}, {@link #DOWN}, {@link #UNUSED} or {@link #UNKNOWN}
 * @param sinceMillis wall-clock time at which it entered this state; 0 if that is not known
 * @param problem     why it is down, with the remedy; else empty
 */
public record Link(int number, String name, String address, String state, long sinceMillis, String problem) {
    /** Heartbeats pass in both directions. */
    public static final String UP = "up";
    /** Heartbeats are lost in at least one direction. */
    public static final String DOWN = "down";
    /** The node uses no second link: it has an older cluster.conf. */
    public static final String UNUSED = "unused";
    /** The node is no member, or has only just joined. */
    public static final String UNKNOWN = "unknown";

    public Link {
        name = Objects.requireNonNullElse(name, "");
        address = Objects.requireNonNullElse(address, "");
        state = Objects.requireNonNullElse(state, UNKNOWN);
        problem = Objects.requireNonNullElse(problem, "");
    }

    /** Whether the state is {@link #UP}. */
    public boolean isUp() {
        return state.equals(UP);
    }

    /** Whether the state is {@link #DOWN}. */
    public boolean isDown() {
        return state.equals(DOWN);
    }
}
