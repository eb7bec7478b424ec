package org.quorate.dlm.core;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.dlm.core.state.EpochMembers;
import org.quorate.dlm.core.state.LinkState;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/**
 * What is known of the connections to other dlmds. A dlmd that has just started gets extra time for its first exchange:
 * on a loaded node, loading classes and a first TLS handshake take far longer than a ping.
 */
final class PeerConnections {
    /** The dlmds of the current epoch. */
    private EpochMembers roster = EpochMembers.NONE;
    /** The end of the extra time of each dlmd in {@code roster} with which no exchange has been completed yet. */
    private final SortedMap<NodeId, Moment> unmet = new TreeMap<>();
    /** The last state that the shell has reported; kept only for dlmds of {@code roster}. */
    private final SortedMap<NodeId, LinkState> links = new TreeMap<>();

    /** Since when the first message of an epoch is missing from each dlmd of {@code roster}, over all epochs since. */
    private final SortedMap<NodeId, Moment> unheard = new TreeMap<>();

    /** The dlmds that are new in this epoch have extra time until the given moment. */
    void install(EpochMembers next, Moment extraTimeEnd) {
        unmet.keySet().retainAll(next.members().keySet());
        links.keySet().retainAll(next.members().keySet());
        next.members().forEach((node, joining) -> {
            if (!joining.equals(roster.members().get(node))) {
                unmet.put(node, extraTimeEnd);
                unheard.remove(node);
            }
        });
        roster = next;
    }

    /** The exchange of this epoch is complete, so all connections have worked. */
    void allMet() {
        unmet.clear();
    }

    /** The first message of this epoch is missing from these dlmds, and from no others. */
    void awaits(Set<NodeId> peers, Moment now) {
        unheard.keySet().retainAll(peers);
        peers.forEach(peer -> unheard.putIfAbsent(peer, now));
    }

    /** The dlmds whose first message has come in no epoch for this long. */
    List<NodeId> unheardFor(Duration limit, Moment now) {
        return unheard.keySet().stream().filter(peer -> !now.isBefore(unheard.get(peer).plus(limit))).toList();
    }

    void linkChanged(NodeId peer, LinkState state) {
        links.put(peer, state);
    }

    /** A peer gives this node no extra time, perhaps because it cannot reach the port. Waiting here would not help. */
    void missedBy(NodeId peer) {
        unmet.remove(peer);
    }

    /** Whether a peer's silence is not held against it yet. */
    boolean isExcused(NodeId peer, Moment now) {
        return unmet.containsKey(peer) && now.isBefore(unmet.get(peer))
                && !links.getOrDefault(peer, LinkState.CONNECTED).isBlocked();
    }

    /** The first fault on a connection from this node to one of these. */
    Optional<LinkState> faultTowards(Collection<NodeId> peers) {
        return peers.stream().map(peer -> links.getOrDefault(peer, LinkState.CONNECTED))
                .filter(state -> state != LinkState.CONNECTED).findFirst();
    }
}
