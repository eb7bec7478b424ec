package org.quorate.protocol.ccs;

/**
 * Something that a takeover needs, and that a member has tried in vain.
 *
 * @param service the service that could not start there; empty if it concerns the whole node
 * @param why     one line for people; it quotes no agent
 */
public record Obstacle(Kind kind, String service, String why) {
    /** What was tried. */
    public enum Kind {
        /** The voting record can be neither replaced nor removed. */
        STATE_READ_ONLY,
        /** The state folder takes no new file, but old ones can be removed. */
        STATE_FULL,
        WATCHDOG,
        KEY,
        SCRIPT,
        NETWORK
    }

    /** One that concerns the whole node. */
    public static Obstacle ofNode(Kind kind, String why) {
        return new Obstacle(kind, "", why);
    }
}
