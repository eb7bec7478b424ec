package org.quorate.fencing;

import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Takeover;

/** Whether a fence method leaves the node off instead of rebooting it; ordered from lenient to strict. */
public enum HoldOff {
    /** The method runs as configured. */
    NO,
    /** Nothing is switched on. A method that can only reboot counts all the same. */
    IF_POSSIBLE,
    /** Nothing is switched on, and a method that cannot keep the node off fails without being run. */
    REQUIRED;

    /**
     * What an epoch asks for. The victims of a takeover must all be off at the same time, or one that has rebooted
     * could join another that still runs. After an administrator's order, they may well be running the cluster.
     */
    public static HoldOff of(Epoch epoch) {
        var takeover = epoch.takeover();
        if (!takeover.underWay() || epoch.victims().size() < 2 && !takeover.stayOff()) {
            return NO;
        }
        return takeover.kind() == Takeover.Kind.ORDERED ? REQUIRED : IF_POSSIBLE;
    }
}
