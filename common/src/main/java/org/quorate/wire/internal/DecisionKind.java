package org.quorate.wire.internal;

/** The meaning of a decision about a service for the cluster's health. It is set where the decision is made. */
public enum DecisionKind {
    START,
    /** The service is stopped to recover it. */
    FAILURE,
    /** An instance or a resource has failed, and is recovered by itself. */
    PART_FAILURE,
    /** Its recovery policy disables the service. */
    GIVE_UP,
    /** An administrator disables it. */
    DISABLE,
    /** An administrator has taken note of its failures. */
    RESET,
    OTHER;

    /**
     * The reason of a decision that a command has asked for. The commands of release 0.3.0 know an administrator's
     * disable by the words "by clusvcadm", so those stay whichever command it was.
     */
    public static final String BY_COMMAND = "asked for by clusvcadm or quorate";

    /** The kind of a decision by a manager of release 0.3.0, which sends none, but always these words. */
    static DecisionKind ofFormer(String what, String why) {
        return switch (what) {
            case "disable" -> why.contains("by clusvcadm") ? DISABLE
                    : why.contains("recovery policy") ? GIVE_UP : OTHER;
            case "unfreeze" -> RESET;
            default -> what.startsWith("start") ? START : what.endsWith(" to recover") ? FAILURE : OTHER;
        };
    }
}
