package org.quorate.protocol.cman;

import java.util.Optional;

/** fenced's word to its cmand that it runs a fence method in the race of a pair. Nothing takes such an order back. */
public final class FencingBegun {
    /** The name under which fenced tells it. No daemon joins this group. */
    public static final String GROUP = "fencing-begun";

    private FencingBegun() {}

    /** The message about a method that begins in this epoch; empty if that is no race. */
    public static Optional<CmanRequest.Send> in(Epoch epoch) {
        return epoch.takeover().kind() == Takeover.Kind.RACE
                ? Optional.of(new CmanRequest.Send(GROUP, epoch.number(), 0, new byte[0])) : Optional.empty();
    }
}
