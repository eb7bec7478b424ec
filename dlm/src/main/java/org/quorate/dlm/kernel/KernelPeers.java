package org.quorate.dlm.kernel;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/**
 * The other nodes whose addresses the kernel has, and its connections to them.
 *
 * <p>GFS2 replays the journal of a dropped member only if its address has been removed first. An address stays until
 * the failure is settled all the same, because removing it discards the messages that a healed partition still needs.
 */
final class KernelPeers {
    /** TCP waits up to two minutes between attempts, and not every kernel can abort a connection. */
    private static final Duration RECONNECTION = Duration.ofMinutes(3);

    private final ControllerContext context;
    /** By node, a mount of the incarnation for which the kernel has the address. */
    private final SortedMap<NodeId, MountId> known = new TreeMap<>();
    /** The known nodes that some epoch has lacked since the connections were last reset. */
    private final SortedSet<NodeId> missed = new TreeSet<>();
    /** The addresses of all members so far. None is removed, because a partition may heal. */
    private final SortedSet<String> admitted = new TreeSet<>();
    /** When the connections were last reset. */
    private Optional<Moment> reset = Optional.empty();

    KernelPeers(ControllerContext context) {
        this.context = context;
    }

    /**
     * Opens the port to the members of a new epoch. None asks to join before this node's report, which follows. Each
     * return of a node repeats that, because the administrator may have loaded older rules since.
     */
    void install() {
        if (admitted.addAll(context.epoch().members().stream().flatMap(member -> member.addresses().stream().limit(1))
                .toList()) || !context.epoch().joined().isEmpty()) {
            context.add(new KernelEffect.FilterPort(List.copyOf(admitted)));
        }
    }

    /** Follows a new epoch or a fencing. Every lockspace that lists an absent node has been stopped. */
    void review() {
        for (var peer : List.copyOf(known.values())) {
            if (peer.isIn(context.epoch())) {
                continue;
            }
            if (context.mayChange()) {
                known.remove(peer.node());
                missed.remove(peer.node());
                context.add(new KernelEffect.RemovePeer(peer.node()));
            } else {
                missed.add(peer.node());
            }
        }
    }

    /** Gives the kernel the addresses that it lacks for a list. */
    void introduce(List<MountId> members) {
        for (var member : members) {
            if (!member.node().equals(context.self()) && known.putIfAbsent(member.node(), member) == null) {
                context.add(new KernelEffect.AddPeer(member.node(), context.addressOf(member.node())));
            }
        }
    }

    /** Prepares the start with a list, in which members may be back from another partition. */
    void reconnect(List<MountId> members) {
        if (members.stream().map(MountId::node).anyMatch(missed::contains)) {
            missed.clear();
            reset = Optional.of(context.now());
            context.add(new KernelEffect.ResetConnections());
        }
    }

    /** Whether a healthy connection may still be waiting for its next attempt. */
    boolean mayBeReconnecting() {
        return reset.filter(then -> context.now().isBefore(then.plus(RECONNECTION))).isPresent();
    }
}
