package org.quorate.event.loss;

import org.quorate.event.EventKinds;

/** Why a node was lost. Scripts rely on these values and their words. */
public enum Cause {
    POWER_LOST("lost its power"),
    /** All members ended at the same moment, as when the room loses its power. */
    ALL_DOWN("went down together with all other nodes"),
    /** It stood still, and left no other trace. */
    PAUSED("stood still"),
    CUT_OFF("was cut off from the network"),
    KERNEL_FAILED("had a kernel failure"),
    DAEMON_FAILED("lost a cluster daemon"),
    STORAGE_LOST("lost its storage"),
    STOP_FAILED("could not stop a service"),
    ORDERED("was taken out by an order"),
    UNKNOWN("was lost");

    private final String phrase;

    Cause(String phrase) {
        this.phrase = phrase;
    }

    /** Such as {@code power-lost}. */
    public String word() {
        return EventKinds.nameOf(this);
    }

    /** Whether the node's programs can go on after the others have last heard it. */
    public boolean leavesServicesRunning() {
        return this == CUT_OFF || this == DAEMON_FAILED || this == STORAGE_LOST || this == ORDERED;
    }

    /** The words after the node's name in a sentence, such as {@code lost its power}. */
    public String phrase() {
        return phrase;
    }
}
