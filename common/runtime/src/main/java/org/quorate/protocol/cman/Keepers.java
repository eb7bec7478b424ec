package org.quorate.protocol.cman;

import java.util.List;
import java.util.Optional;
import org.quorate.wire.Cbor;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wire.Positional;

/**
 * The nodes whose disks confirm rgmanager's stored values. rgmanager confirms no write before a voting record names its
 * keepers, so every later quorum knows whom to ask for the newest values.
 *
 * @param era    grows with each change of the keepers; 0 before the first
 * @param nodes  node ids, ascending; empty if the keepers are unknown
 * @param needed how many of them have every confirmed write among them
 */
public record Keepers(long era, List<Integer> nodes, int needed) implements Positional {
    /** There have been no keepers, or nothing is known of them. */
    public static final Keepers NONE = unknown(0);
    /** The group whose member on each node exchanges keepers with cmand. */
    public static final String OWNER = "rgmanager";
    /** The name under which they do so. No daemon joins this group. */
    public static final String GROUP = "keepers";

    public Keepers {
        nodes = List.copyOf(nodes);
        if (needed > nodes.size() || needed < Math.min(1, nodes.size())) {
            throw new IllegalArgumentException(needed + " of the keepers " + nodes + " cannot be needed");
        }
    }

    /** Keepers of which only a lower bound of their era is known. */
    public static Keepers unknown(long era) {
        return new Keepers(era, List.of(), 0);
    }

    /** Keepers that confirm a write once this many of them have stored it. */
    public static Keepers confirmingBy(long era, List<Integer> nodes, int disks) {
        return new Keepers(era, nodes, nodes.size() - disks + 1);
    }

    /** Keepers of which any one may have gone on alone. */
    public static Keepers allOf(long era, List<Integer> nodes) {
        return new Keepers(era, nodes, nodes.size());
    }

    /** Whether no keeper can stand for another. Managers never name such keepers: they confirm by a majority. */
    public boolean areAllNeeded() {
        return needed > 1 && needed == nodes.size();
    }

    public boolean areKnown() {
        return !nodes.isEmpty();
    }

    /** How many keepers must have stored a write, so that any {@link #needed} of them include one of those. */
    public int disks() {
        return nodes.size() - needed + 1;
    }

    /** rgmanager's request to put these keepers into the next record. It is void after this epoch. */
    public CmanRequest.Send request(long epoch) {
        return new CmanRequest.Send(GROUP, epoch, 0, Cbor.write(this));
    }

    /** cmand's word that these are the keepers of the epoch that it reports next. */
    public CmanEvent.Delivered announcement(long epoch, NodeId self) {
        return new CmanEvent.Delivered(GROUP, epoch, self, Cbor.write(this));
    }

    /** The keepers in the payload of a request or an announcement; empty if it is something else. */
    public static Optional<Keepers> read(byte[] payload) {
        try {
            return Optional.of(Cbor.read(payload, Keepers.class));
        } catch (MalformedFrameException _) {
            return Optional.empty();
        }
    }
}
