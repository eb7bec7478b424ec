package org.quorate.protocol.fence;

/**
 * How long something took with one fence method of a node.
 *
 * @param method the method's fingerprint, so that the time ends with its settings
 */
public record MethodTime(String node, String method, long millis) {}
