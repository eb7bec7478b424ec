package org.quorate.wire.arbiter;

import java.io.IOException;

/** An arbiter's reason to end a connection. It is not authenticated, so it serves only for a message. */
public final class Refusal extends IOException {
    private static final long serialVersionUID = 1;

    private final Reason reason;

    /** The reasons. Their order is part of the protocol. */
    public enum Reason {
        /** The bytes are not this version of the protocol. */
        MALFORMED,
        /** There is no store for the cluster. */
        UNKNOWN_CLUSTER,
        /** A frame was sealed with another key, was changed, or is replayed. */
        WRONG_SEAL,
        /** A limit on clusters or connections is reached. */
        FULL,
        /** The store is damaged, or cannot be read or written. */
        STORE_FAILED,
        /** The store is a copy, or lacks a write that a node has completed. */
        STORE_OUTDATED
    }

    /** A refusal, with a line for the arbiter's log. */
    public Refusal(Reason reason, String line) {
        super(line);
        this.reason = reason;
    }

    /** What the node is told. */
    public Reason reason() {
        return reason;
    }
}
