package org.quorate.cman.core.message;

import org.quorate.wire.Positional;

/**
 * What a member finds wrong with another one, without which it wants to go on.
 *
 * @param of  that other one
 * @param why for the log
 */
public record Complaint(Peer of, String why) implements Positional {}
