package org.quorate.protocol.cman;

import java.util.Optional;
import org.quorate.wire.Cbor;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wire.Positional;

/**
 * A victim of a cluster's start that may have been running when it was fenced. It may have gone on alone after an
 * override, so its copies of replicated data may be the newest. fenced tells its cmand before it reports the fencing.
 */
public record UnheardNode(NodeId node) implements Positional {
    /** The name under which fenced tells it. No daemon joins this group. */
    public static final String GROUP = "unheard";

    /** fenced's message to cmand. It holds for the whole takeover, so it names no epoch. */
    public CmanRequest.Send request() {
        return new CmanRequest.Send(GROUP, 0, 0, Cbor.write(this));
    }

    /** The node in the payload of a request; empty if it is something else. */
    public static Optional<UnheardNode> read(byte[] payload) {
        try {
            return Optional.of(Cbor.read(payload, UnheardNode.class));
        } catch (MalformedFrameException _) {
            return Optional.empty();
        }
    }
}
