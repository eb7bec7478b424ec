package org.quorate.cman.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.api.cman.NodeId;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.CmanMessage.Ordered;
import org.quorate.cman.core.message.CmanMessage.Submit;
import org.quorate.cman.core.message.EpochId;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEffect.Multicast;
import org.quorate.cman.core.state.MembershipEffect.SendTo;
import org.quorate.cman.core.state.MembershipEvent;

/**
 * Brings the group messages of an epoch into one order: its lowest node multicasts all of them, in the order in which
 * they reach it. What belongs to an epoch that is not installed here yet waits; what belongs to another is void.
 */
final class Ordering {
    /** Messages of epochs not installed here yet, in arrival order; replayed after the next installation. */
    private final List<Arrived> early = new ArrayList<>();
    /** The node id of each peer in {@link #epoch}; changes only with it. */
    private final TreeMap<Peer, NodeId> members = new TreeMap<>();
    /** The only epoch whose group messages are delivered; NONE before the first. */
    private EpochId epoch = EpochId.NONE;
    /** Whether this node is the {@link #orderer}. */
    private boolean orderHere;
    /** The member with the lowest node id; null before the first epoch. */
    private Peer orderer;

    private record Arrived(Peer from, CmanMessage message) {}

    /** Begins an epoch; gives what came too early for the last one, to be heard again. */
    void install(EpochId newEpoch, List<NodeReport> nodes, NodeId self) {
        epoch = newEpoch;
        members.clear();
        nodes.forEach(n -> members.put(n.peer(), n.id()));
        orderer = nodes.getFirst().peer();
        orderHere = nodes.getFirst().id().equals(self);
    }

    /** Sends a message in the present epoch. */
    MembershipEffect send(NodeId self, String group, int to, byte[] payload) {
        return orderHere
                ? new Multicast(new Ordered(epoch, self, group, to, payload))
                : new SendTo(orderer, new Submit(epoch, group, to, payload));
    }

    /** Brings a message into the order. */
    Optional<MembershipEffect> hear(Peer from, Submit submit) {
        if (isEarly(from, submit.epoch(), submit) || !submit.epoch().equals(epoch) || !orderHere) {
            return Optional.empty();
        }
        return Optional.ofNullable(members.get(from))
                .map(node -> new Multicast(new Ordered(epoch, node, submit.group(), submit.to(), submit.payload())));
    }

    /** Whether a message is next in the order of the present epoch. */
    boolean isNext(Peer from, Ordered ordered) {
        return !isEarly(from, ordered.epoch(), ordered) && ordered.epoch().equals(epoch) && from.equals(orderer);
    }

    EpochId epoch() {
        return epoch;
    }

    private boolean isEarly(Peer from, EpochId of, CmanMessage message) {
        boolean tooEarly = of.number() > epoch.number();
        if (tooEarly) {
            early.add(new Arrived(from, message));
        }
        return tooEarly;
    }

    /** What came before its epoch, in the order of its coming, as events to be handled again. */
    List<MembershipEvent.Received> early() {
        var again = early.stream().map(a -> new MembershipEvent.Received(a.from(), a.message())).toList();
        early.clear();
        return again;
    }

    /** How the transport calls a member. */
    Optional<Peer> peerOf(NodeId member) {
        return members.entrySet().stream().filter(e -> e.getValue().equals(member)).map(e -> e.getKey()).findFirst();
    }

    boolean isMember(Peer peer) {
        return members.containsKey(peer);
    }

    List<Peer> peers() {
        return new ArrayList<>(members.keySet());
    }
}
