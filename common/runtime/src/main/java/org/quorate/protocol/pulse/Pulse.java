package org.quorate.protocol.pulse;

import java.util.List;
import java.util.Optional;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.WatchedDaemon;
import org.quorate.wire.Cbor;
import org.quorate.wire.MalformedFrameException;

/**
 * A daemon's sign of life. It sends the first one unasked, and cmand watches it from then on.
 *
 * @param supervised whether something starts the daemon again when it is killed
 */
public record Pulse(WatchedDaemon daemon, boolean supervised, Waits waits) {
    /** The name under which pulses and their questions travel. */
    public static final String GROUP = "pulse";
    /** They belong to no epoch. */
    static final long NO_EPOCH = -1;

    /**
     * The daemons that this one waits for.
     *
     * @param awaited the {@linkplain PulseQuestion#silent silent} nodes that hold up a recovery or a lock
     * @param missed  the nodes on which the same daemon owes an answer that takes no time
     * @param forLock whether it has asked its own dlmd for a lock, and not got it yet
     */
    public record Waits(List<NodeId> awaited, List<NodeId> missed, boolean forLock) {
        /** It waits for nobody. */
        public static final Waits NONE = new Waits(List.of(), List.of(), false);

        public Waits {
            awaited = awaited == null ? List.of() : List.copyOf(awaited);
            missed = missed == null ? List.of() : List.copyOf(missed);
        }
    }

    /** The request that carries it. */
    public CmanRequest request() {
        return new CmanRequest.Send(GROUP, NO_EPOCH, 0, Cbor.write(this));
    }

    /** The pulse in a message of {@link #GROUP}; empty if this release cannot read it. */
    public static Optional<Pulse> in(CmanRequest.Send send) {
        try {
            return Optional.of(Cbor.read(send.payload(), Pulse.class))
                    .filter(pulse -> pulse.daemon != null && pulse.waits != null);
        } catch (MalformedFrameException _) {
            return Optional.empty();
        }
    }
}
