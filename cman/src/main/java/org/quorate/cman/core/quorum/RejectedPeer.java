package org.quorate.cman.core.quorum;

import org.quorate.cman.core.message.NodeReport;

/**
 * A peer that is no member.
 *
 * @param node    as it says of itself
 * @param remedy  what may still make it one
 * @param version of cluster.conf that it is to read; 0 for none
 * @param why     what is wrong and what to do about it
 */
public record RejectedPeer(NodeReport node, Remedy remedy, int version, String why) {
    /** What a peer that is not admitted waits for. */
    public enum Remedy {
        /** Nothing: its cmand ends. */
        NONE,
        /** The cluster's newer cluster.conf, which it reads. */
        READING,
        /** An update that it has read before the members; its cmand ends if there is none. */
        UPDATE,
        /** A victim whose number it has is fenced. */
        FENCING,
        /** Nothing: its release is too old. It cannot tell that, so the members order its cmand to end. */
        UPGRADE,
        /** Nothing: older nodes take it for a member by rules that it lacks. It says goodbye to them, and ends. */
        WITHDRAWAL
    }

    /** As others log it. */
    public String line() {
        return node.name() + " at " + String.join(" ", node.addresses()) + " is not admitted"
                + (remedy == Remedy.NONE || remedy == Remedy.UPGRADE ? ": " : " yet: ") + why;
    }
}
