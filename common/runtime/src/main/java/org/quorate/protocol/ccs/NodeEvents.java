package org.quorate.protocol.ccs;

/**
 * One node's answer to a query for its record of events.
 *
 * @param problem     why the record is missing in whole or in part; else empty
 * @param aheadMillis by how much the node's clock is ahead of that of the node that has asked
 * @param fromMillis  the time from which the answer is complete, by the node's clock; 0 if it has no record
 * @param events      in the form of {@code EventBytes}
 */
public record NodeEvents(String node, String problem, long aheadMillis, long fromMillis, byte[] events) {
    /** The answer of a node that has given none. */
    public static NodeEvents missing(String node, String problem) {
        return new NodeEvents(node, problem, 0, 0, new byte[0]);
    }
}
