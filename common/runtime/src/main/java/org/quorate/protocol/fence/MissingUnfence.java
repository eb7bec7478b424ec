package org.quorate.protocol.fence;

/** A fence device that calls a member off because it has not been unfenced there. It is also a failed check. */
public record MissingUnfence(String node, String device) {}
