package org.quorate.tools.pacemaker.cib;

import java.util.Locale;

/** The role that a constraint, operation or {@code target-role} names. */
public enum Role {
    /** Running, in any role. */
    STARTED,
    PROMOTED,
    UNPROMOTED,
    STOPPED;

    /** Reads today's and the old spellings; anything else means started. */
    public static Role of(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "promoted", "master" -> PROMOTED;
            case "unpromoted", "slave" -> UNPROMOTED;
            case "stopped" -> STOPPED;
            default -> STARTED;
        };
    }
}
