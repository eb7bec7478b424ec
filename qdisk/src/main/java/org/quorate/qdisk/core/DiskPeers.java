package org.quorate.qdisk.core;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/** All other nodes as the disk shows them, and the evictions that this node has issued. */
final class DiskPeers {
    private final NodeId self;
    private final QuorumDiskConfig.Timing timing;
    /** One record for every other status block, from the first read on. */
    private final SortedMap<NodeId, PeerRecord> peers = new TreeMap<>();
    /** The incarnations that this node has evicted; an entry goes when its node shows another. */
    private final SortedMap<NodeId, Long> evictions = new TreeMap<>();
    /** Consecutive reads that lacked a member which writes to a quorum disk. Kept while that node is away. */
    private final SortedMap<NodeId, Integer> notOnThisDisk = new TreeMap<>();
    /** The silent nodes whose postponed eviction has been logged. */
    private final SortedSet<NodeId> spared = new TreeSet<>();

    DiskPeers(NodeId self, QuorumDiskConfig.Timing timing) {
        this.self = self;
        this.timing = timing;
    }

    void observe(SortedMap<NodeId, StatusBlock> blocks, Duration longestLease, Moment cycleStart, Moment now,
            List<QdiskEffect> effects) {
        for (var node : NodeSet.ALL.ids()) {
            if (!node.equals(self)) {
                var peer = peers.computeIfAbsent(node, _ -> new PeerRecord(node, timing, now));
                boolean wasOnline = peer.isOnline();
                peer.observe(Optional.ofNullable(blocks.get(node)), longestLease, cycleStart, now);
                if (peer.isOnline() != wasOnline) {
                    effects.add(describe(peer));
                }
            }
        }
        evictions.entrySet().removeIf(e -> peers.get(e.getKey()).block().incarnation() != e.getValue());
    }

    /** Takes over the evictions of this node's previous qdiskd, whose block this one is about to overwrite. */
    void inherit(StatusBlock previous) {
        evictions.putAll(previous.evictions());
    }

    private QdiskEffect describe(PeerRecord peer) {
        var node = "Node " + peer.block().node();
        long seconds = peer.block().timeout().toSeconds();
        if (peer.hasFailed()) {
            return new QdiskEffect.Warn(node + " is DOWN: no write to the quorum disk for " + seconds + " s");
        }
        // A master that is the last member publishes a longer timeout than it is configured with.
        if (peer.isOnline() && !peer.block().claims() && !peer.block().timeout().equals(timing.timeout())) {
            return new QdiskEffect.Warn(node + " is UP with interval x tko = " + seconds + " s, this node has "
                    + timing.timeout().toSeconds() + " s; restart qdiskd where it runs with the older settings");
        }
        return new QdiskEffect.Log(node + (peer.isOnline() ? " is UP" : " shutdown"));
    }

    /** A qdiskd joins its group after its first write, so each member of the group must show on a shared disk. */
    void checkSharedWith(Epoch epoch) {
        for (var member : epoch.members()) {
            var peer = peers.get(member.id());
            if (peer != null && member.isIn(CmanRequest.LeaseDevice.GROUP) && peer.lacksWritesOf(member)) {
                notOnThisDisk.merge(member.id(), 1, Integer::sum);
            } else {
                notOnThisDisk.remove(member.id());
            }
        }
    }

    private static boolean isWrittenBy(PeerRecord peer, Member member) {
        return peer.block().network().incarnation() == member.incarnation();
    }

    Optional<NodeId> nodeOnAnotherDisk() {
        return notOnThisDisk.keySet().stream().filter(node -> notOnThisDisk.get(node) >= timing.tko()).findFirst();
    }

    /** Evicts the nodes that have gone silent, except those for which the caller still waits. */
    void evictFailed(Epoch epoch, boolean allowKill, Predicate<PeerRecord> awaited, List<QdiskEffect> effects) {
        peers.forEach((node, peer) -> {
            if (!peer.hasFailed()) {
                spared.remove(node);
                return;
            }
            if (!evictions.containsKey(node) && awaited.test(peer)) {
                if (spared.add(node)) {
                    effects.add(new QdiskEffect.Warn("Node " + node + " is not evicted yet: this node has just been"
                            + " without the disk too; waiting up to " + SharedFault.GRACE.toSeconds() + " s"));
                }
                return;
            }
            if (evictions.put(node, peer.block().incarnation()) == null) {
                effects.add(new QdiskEffect.Warn("Node " + node + " evicted"));
            }
            // Repeated while it is a member. A node that has rebooted since its last write is left alone.
            epoch.member(node).filter(member -> allowKill && isWrittenBy(peer, member))
                    .map(member -> new CmanRequest.Kill(member.name().name(), "it was evicted from the quorum disk"))
                    .ifPresent(kill -> effects.add(new QdiskEffect.AskCman(kill)));
        });
    }

    SortedMap<NodeId, Long> evictions() {
        return evictions;
    }

    Optional<NodeId> evictorOf(long ownIncarnation) {
        return blocks(peer -> peer.block().evicts(self, ownIncarnation)).stream().map(StatusBlock::node).findFirst();
    }

    void forgiveMisses() {
        peers.values().forEach(PeerRecord::forgiveMisses);
    }

    boolean anyClaim() {
        return peers.values().stream().anyMatch(PeerRecord::mayClaim);
    }

    Optional<StatusBlock> master() {
        return alive().stream().filter(block -> block.state() == DiskState.MASTER).findFirst();
    }

    List<StatusBlock> alive() {
        return blocks(PeerRecord::isAlive);
    }

    List<StatusBlock> aliveWithin(Duration time, Moment now) {
        return blocks(peer -> peer.isAlive() || peer.changedWithin(time, now));
    }

    /** The nodes that could be master. */
    List<StatusBlock> candidates() {
        return blocks(peer -> peer.isOnline() && peer.block().state().isFit()
                && !evictions.containsKey(peer.block().node()));
    }

    private List<StatusBlock> blocks(Predicate<PeerRecord> wanted) {
        return peers.values().stream().filter(wanted).map(PeerRecord::block).toList();
    }
}
