package org.quorate.protocol.pulse;

import java.util.List;
import java.util.Optional;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.NodeId;
import org.quorate.wire.Cbor;
import org.quorate.wire.MalformedFrameException;

/**
 * cmand's request for a {@link Pulse}. The thread of the daemon's core must answer it.
 *
 * @param silent the other nodes on which the same daemon is silent
 */
public record PulseQuestion(List<NodeId> silent) {
    public PulseQuestion {
        silent = silent == null ? List.of() : List.copyOf(silent);
    }

    /** The event that carries it. */
    public CmanEvent event(NodeId self) {
        return new CmanEvent.Delivered(Pulse.GROUP, Pulse.NO_EPOCH, self, Cbor.write(this));
    }

    /** The question in an event; empty if the event is something else. */
    public static Optional<PulseQuestion> in(CmanEvent event) {
        try {
            return event instanceof CmanEvent.Delivered told && told.group().equals(Pulse.GROUP)
                    ? Optional.of(Cbor.read(told.payload(), PulseQuestion.class)) : Optional.empty();
        } catch (MalformedFrameException _) {
            return Optional.empty();
        }
    }
}
