package org.quorate.fenced.core.state;

/** Every reason that a decision of the fence domain can have. */
public enum Reason {
    /** A member is gone. */
    FAILED("it left the cluster uncleanly"),
    /** The cluster formed without it, or we came when it was a victim already. */
    UNSEEN("it is not known to be off"),
    /** A takeover has waited too long for its other victims. Such a victim has no delay. */
    EXPIRED("it must still be off when the other nodes are"),
    /** A level did not work. */
    METHOD_FAILED("the previous method failed"),
    /** A level has only cut off its storage. */
    LEFT_RUNNING("the previous method has left it running"),
    /** No level worked. */
    AGAIN("all methods have failed so far"),

    /** A delay's reason: nodes that start together do not join at the same moment. */
    JOIN("a node has just joined, and it may be about to join too"),
    /** A delay's reason: after a time without quorum more may be coming. */
    QUORUM_REACHED("quorum was just reached, it may be about to join"),
    /** A delay's reason. */
    POST_FAIL("post_fail_delay"),
    /** A delay's reason: the other half goes first. */
    RACE_SECOND("it may be alive and has the first turn in the fence race"),
    /** A delay's reason: this node may run only until its hypervisor has discarded its memory. */
    RACE_RESUMED("it may have resumed this node in order to switch it off, and gets the time for that"),
    /** A delay's reason: the halves may know different numbers of services. */
    RACE_UNSURE("it may be alive, and the order of the fence race just changed"),
    /** A delay's reason: the split came just after this node's start. */
    RACE_UNHEARD("it may be alive, and had not yet told this node its place in the fence race"),
    /** A delay's reason: a written race_delay holds even after "off". */
    RACE_OFF("its fence device says that it is off, but if that is wrong, it has the first turn in the fence race"),
    /** A delay's reason: no real fencing has shown that the plug is the victim's. */
    RACE_UNTESTED("its fence device says that it is off, but that may be a wrong plug until 'quorate drill --fence' has"
            + " tested it"),
    /** A delay's reason: an order of the other node may be on its way. */
    RACE_NEXT_TURN("it may be alive, so the next method waits for this node's next turn in the fence race"),

    /** A delay's reason: of two nodes, this one may be the one that was cut off. */
    STRANGER_ON("not heard since this node started, but its fence device says that it has power, so it may run the"
            + " services; if it is dead, run fence_node"),
    /** The same where nobody can tell. */
    STRANGER_UNKNOWN("not heard since this node started, and its power status is unknown, so it may run the services;"
            + " if it is dead, run fence_node"),
    /** The same where "off" comes from a device that may always say so. */
    STRANGER_UNCONFIRMED("not heard since this node started, and its fence device, which says off, has not said on"
            + " while it was a member, so it may run the services; if it is dead, run fence_node"),
    /** A delay's reason: a takeover without quorum waits for its victims to be off, without a time limit. */
    MAY_RUN_CLUSTER("no confirmed fence device says that it is off, so it may run the cluster; if it is off, run"
            + " fence_ack_manual; to fence all absent nodes, run cman_tool expected"),
    /** A delay's reason: a majority that has just booted waits for an absent node that has power. */
    ABSENT_ON("it has power, so it may be booting, or run the services after an override; if it hangs, run"
            + " fence_node"),
    /** The same where the device does not tell. */
    ABSENT_UNKNOWN("its power status is unknown, so it may be booting, or run the services after an override; if it"
            + " hangs, run fence_node; if it has no power, run fence_ack_manual"),
    /** A delay's reason: the wait that "off" had ended goes on. */
    OFF_IN_DOUBT("its fence device said off but could not fence it, so it may be alive"),

    /** An end's reason: a minority cuts nobody off. */
    QUORUM_LOST("quorum is lost"),
    /** An end's reason. */
    LEFT_DOMAIN("this node is not in the fence domain any more"),
    /** An end's reason: the method began under other rules. */
    TAKEOVER_CHANGED("startup fencing has begun, changed or ended"),
    /** An end's reason. */
    SETTLED("it no longer needs fencing"),

    /** Success. */
    BY_AGENT("fenced by method"),
    /** An administrator vouched for it. */
    BY_OVERRIDE("overridden by administrator intervention"),
    /** An administrator did it. */
    BY_HAND("fenced manually"),
    /** An administrator began before the node failed. */
    BY_HAND_AS_MEMBER("fenced manually while it was a member, so it is not fenced again"),
    /** Known already, said again in a new epoch. */
    STILL_LISTED("already fenced, but still listed as a victim");

    private final String text;

    Reason(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
