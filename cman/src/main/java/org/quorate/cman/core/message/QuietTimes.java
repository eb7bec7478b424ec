package org.quorate.cman.core.message;

import org.quorate.wire.Positional;

/**
 * The times for which a member has kept the absent nodes from renewing their watchdog leases.
 *
 * @param ownMillis  since it last confirmed one of them
 * @param diskMillis since it became the quorum disk's master; 0 if it is not
 */
public record QuietTimes(long ownMillis, long diskMillis) implements Positional {
    /** The times of a member that may have confirmed them just now. */
    public static final QuietTimes NONE = new QuietTimes(0, 0);
}
