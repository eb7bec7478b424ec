package org.quorate.cman.core.message;

import org.quorate.wire.Positional;

/**
 * A member's reason to continue without another member.
 *
 * @param of  that other one
 * @param why for the log
 */
public record Complaint(Peer of, String why) implements Positional {}
