package org.quorate.protocol.cman;

/**
 * A daemon that does not answer, although its node's heartbeats arrive.
 *
 * @param seconds    how long it has been silent
 * @param next       what the cluster does if it stays silent
 * @param dueSeconds the length of the silence at which the cluster does that
 * @param awaited    whether a recovery or a lock waits for it
 */
public record SilentDaemon(NodeName node, WatchedDaemon daemon, long seconds, Remedy next, long dueSeconds,
        boolean awaited) {
    /** A step after the warning. */
    public enum Remedy {
        /** The daemon is killed, and its supervisor starts a successor. */
        RESTART,
        /** The node leaves the cluster as a victim. */
        REMOVAL,
        /** Only a removal would help, but the other nodes would lose quorum. */
        KEPT_FOR_QUORUM,
        /** A restart is not possible or has not helped, and no service depends on the daemon. */
        NONE
    }

    /** Whether the time for this remedy has come. */
    public boolean isDue(Remedy remedy) {
        return next == remedy && seconds >= dueSeconds;
    }

    /** Whether the node is removed as soon as its deadline and quorum allow that. */
    public boolean endangersNode() {
        return next == Remedy.REMOVAL || next == Remedy.KEPT_FOR_QUORUM;
    }

    /** The whole finding, for the log. */
    public String line() {
        return daemon.program() + " on " + node + " has not answered for " + seconds + " s; " + outlook();
    }

    /** What happens next. */
    public String outlook() {
        String when = (isDue(next) ? "now" : "after " + dueSeconds + " s of silence")
                + (awaited ? ", because a recovery or a lock waits for the daemon" : "");
        return switch (next) {
            case RESTART -> "the daemon is restarted " + when;
            case REMOVAL -> "the node is fenced " + when;
            case KEPT_FOR_QUORUM -> "the node is not fenced, because the others would lose quorum; if this lasts,"
                    + " reboot " + node;
            case NONE -> "the cluster cannot restart the daemon; if this lasts, restart it by hand";
        };
    }
}
