package org.quorate.protocol.fence;

/**
 * A fence device's answer to a program that has tested it.
 *
 * @param settings a checksum of the agent and its parameters, since the program may have tested a draft
 * @param state    {@code ON}, {@code OFF}, {@code UNKNOWN} or {@code UNASKED}
 * @param why      the agent's error, without passwords
 */
public record DeviceAnswer(String node, String device, String settings, String state, String why) {}
