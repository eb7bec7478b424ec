package org.quorate.protocol.cman;

import java.util.List;

/**
 * The way of members that cannot go on by their voting records: they switch off all other nodes, which are the epoch's
 * victims. All stay victims until all have been off at the same time.
 *
 * @param kind    why the members take over
 * @param stayOff whether the victims must stay off afterwards, until an administrator switches them on
 * @param off     the victims that are reported as fenced already. One whose report has grown too old leaves this list
 */
public record Takeover(Kind kind, boolean stayOff, List<NodeId> off) {
    /** No takeover. */
    public static final Takeover NONE = new Takeover(Kind.NONE, false, List.of());

    public Takeover {
        kind = kind == null ? Kind.NONE : kind;
        off = off == null ? List.of() : List.copyOf(off);
    }

    /** The reason for a takeover. */
    public enum Kind {
        /** There is none. */
        NONE,
        /**
         * The absent nodes may be running the cluster, so the epoch is not quorate. The victims are fenced once their
         * devices say that all are off; with {@code two_node}, also after a long wait.
         */
        WAITING,
        /** The members have enough votes, but none of them knows who has run since its last start. */
        STARTUP,
        /** The last two nodes have lost each other, and both may be alive. */
        RACE,
        /** An administrator has overridden the lack of quorum. */
        ORDERED
    }

    /** Whether there is one. */
    public boolean underWay() {
        return kind != Kind.NONE;
    }
}
