package org.quorate.tools.pacemaker.cib;

import java.util.Locale;
import java.util.Optional;

/** The role that a constraint, operation or {@code target-role} names. */
public enum Role {
    /** Running, in any role. */
    STARTED,
    PROMOTED,
    UNPROMOTED,
    STOPPED;

    /** Reads today's and the old spellings; anything else means started. */
    public static Role of(String text) {
        return parse(text).orElse(STARTED);
    }

    static Optional<Role> parse(String text) {
        return Optional.ofNullable(switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "started" -> STARTED;
            case "promoted", "master" -> PROMOTED;
            case "unpromoted", "slave" -> UNPROMOTED;
            case "stopped" -> STOPPED;
            default -> null;
        });
    }
}
