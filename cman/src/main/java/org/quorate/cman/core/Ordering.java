package org.quorate.cman.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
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
import org.quorate.protocol.cman.NodeId;

/**
 * Brings the group messages of an epoch into one order: its lowest node multicasts all of them, in the order in which
 * they reach it. What belongs to an epoch that is not installed here yet waits; what belongs to another is void.
 *
 * <p>The transport loses messages while views differ, and an epoch can outlast that. The daemons repeat in the next
 * epoch what they have not heard, which would put a lost message after those that followed it. So nothing is passed on
 * after a gap, and the epoch has to end.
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
    /** The place of the last message that this node has sent in {@link #epoch}, as a member or as the orderer. */
    private long sent;
    /** The place of the last message of each member that the orderer has passed on in {@link #epoch}. */
    private final TreeMap<Peer, Long> submitted = new TreeMap<>();
    /** The place of the last message that was delivered here in {@link #epoch}. */
    private long delivered;
    /** Whether a message of {@link #epoch} is known to be lost. */
    private boolean hasGap;
    private final Runnable endEpoch;

    private record Arrived(Peer from, CmanMessage message) {}

    /** Before the first epoch. {@code endEpoch} is called once in an epoch that has lost a message. */
    Ordering(Runnable endEpoch) {
        this.endEpoch = endEpoch;
    }

    /** Begins an epoch. */
    void install(EpochId newEpoch, List<NodeReport> nodes, NodeId self) {
        epoch = newEpoch;
        members.clear();
        nodes.forEach(n -> members.put(n.peer(), n.id()));
        orderer = nodes.getFirst().peer();
        orderHere = nodes.getFirst().id().equals(self);
        sent = 0;
        submitted.clear();
        delivered = 0;
        hasGap = false;
    }

    /** Sends a message in the present epoch. Only the orderer sends those of other nodes. */
    MembershipEffect send(NodeId from, String group, int to, byte[] payload) {
        return orderHere
                ? new Multicast(new Ordered(epoch, from, group, to, payload, ++sent))
                : new SendTo(orderer, new Submit(epoch, group, to, payload, ++sent));
    }

    /** Brings a message into the order. */
    Optional<MembershipEffect> hear(Peer from, Submit submit) {
        if (isEarly(from, submit.epoch(), submit) || !submit.epoch().equals(epoch) || !orderHere || !isMember(from)
                || !follows(submitted.getOrDefault(from, 0L), submit.place())) {
            return Optional.empty();
        }
        submitted.put(from, submit.place());
        return Optional.of(send(members.get(from), submit.group(), submit.to(), submit.payload()));
    }

    /** Counts a message as delivered if it is next in the order of the present epoch, and returns whether it is. */
    boolean takeIfNext(Peer from, Ordered ordered) {
        if (isEarly(from, ordered.epoch(), ordered) || !ordered.epoch().equals(epoch) || !from.equals(orderer)
                || !follows(delivered, ordered.place())) {
            return false;
        }
        delivered = ordered.place();
        return true;
    }

    /** Whether no message is missing between two places. */
    private boolean follows(long last, long place) {
        if (place > last + 1 && !hasGap) {
            hasGap = true;
            endEpoch.run();
        }
        return place == last + 1;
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
