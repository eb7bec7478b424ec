package org.quorate.cman.core.message;

import org.quorate.protocol.cman.NodeId;
import org.quorate.wire.Positional;

/**
 * An administrator's change of votes. It travels in the exchange, so that all members apply it in the same epoch.
 *
 * @param epoch number of the epoch in which it was asked for; it counts in the one that follows, or not at all
 * @param by    the node where it was asked for
 * @param node  the node whose votes change; 0 when it is about what is expected
 * @param value votes
 */
public record VoteChange(long epoch, int by, int node, int value) implements Positional {
    /** {@code cman_tool votes}. */
    public static VoteChange votes(long epoch, NodeId by, NodeId node, int votes) {
        return new VoteChange(epoch, by.number(), node.number(), votes);
    }

    /** {@code cman_tool expected}. */
    public static VoteChange expected(long epoch, NodeId by, int expected) {
        return new VoteChange(epoch, by.number(), 0, expected);
    }
}
