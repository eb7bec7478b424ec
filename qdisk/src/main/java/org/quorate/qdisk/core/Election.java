package org.quorate.qdisk.core;

import java.time.Duration;
import java.util.List;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.time.Moment;

/**
 * This node's bid for master, and its lease once it is master.
 *
 * <p>A lease begins or is renewed only by a cycle that wrote a claim and then read no other. Of two nodes that claim
 * at once, at least one reads the other's claim. A claim is ignored only after it has stood unchanged for its owner's
 * timeout, and a lease ends that long after its write began. So two leases never overlap, however slow the disk is.
 */
final class Election {
    private final QuorumDiskConfig.Timing timing;
    /** How far this node has come. */
    private Role role = Role.FOLLOWER;
    /** Consecutive cycles in which the bid was the only claim. */
    private int uncontested;
    /** The end of the latest lease; only grows. */
    private Moment leaseEnd = Moment.START;
    /** The partition that has the votes; empty unless this node is master and has decided. */
    private NodeSet granted = NodeSet.EMPTY;

    private enum Role { FOLLOWER, BIDDER, MASTER }

    Election(QuorumDiskConfig.Timing timing) {
        this.timing = timing;
    }

    /**
     * Takes the next step after a cycle that wrote what {@link #claims} said.
     *
     * @param claimEnd the start of that cycle, plus the timeout that it wrote
     */
    void advance(DiskPeers peers, Arbitration arbitration, Moment claimEnd, List<QdiskEffect> effects) {
        switch (role) {
            case FOLLOWER -> {
                if (!peers.anyClaim() && arbitration.shouldBid()) {
                    role = Role.BIDDER;
                    uncontested = 0;
                    effects.add(new QdiskEffect.Log("Making bid for master"));
                }
            }
            case BIDDER -> {
                if (peers.master().isPresent() || !arbitration.shouldBid()) {
                    resign("another node takes precedence", effects);
                } else if (peers.anyClaim()) {
                    uncontested = 0;
                } else if (++uncontested >= timing.masterWait()) {
                    role = Role.MASTER;
                    leaseEnd = claimEnd;
                    effects.add(new QdiskEffect.Log("Assuming master role"));
                }
            }
            case MASTER -> {
                if (!peers.anyClaim()) {
                    leaseEnd = claimEnd;
                }
            }
        }
    }

    /** As master, gives the votes to this node's partition, makes way for a better one, or waits to know. */
    void arbitrate(Arbitration arbitration, List<QdiskEffect> effects) {
        if (!isMaster()) {
            return;
        }
        var partition = arbitration.own().network().partition();
        var rival = arbitration.betterRival();
        var next = arbitration.nextInTurn();
        var successor = arbitration.betterMaster();
        if (arbitration.isQuorateElsewhere()) {
            resign("another partition is quorate", effects);
        } else if (next.isPresent()) {
            resign("it is the turn of partition " + next.get().network().partition() + " to fence", effects);
        } else if (rival.isPresent()) {
            resign("partition " + describe(rival.get()) + " ranks above " + describe(arbitration.own())
                    + " by quorum, score, votes or services", effects);
        } else if (successor.isPresent()) {
            resign("node " + successor.get().node() + " runs more services, and should win a split", effects);
        } else if (!granted.equals(partition) && !arbitration.isOpen()) {
            granted = partition;
            effects.add(new QdiskEffect.Log("The disk's votes go to partition " + partition));
        }
    }

    private static String describe(StatusBlock block) {
        return block.network().partition() + " with score " + block.score();
    }

    /** The timeout to publish. It never ends before a lease that cmand may still have. */
    Duration timeout(Duration wanted, Moment now) {
        long left = now.isBefore(leaseEnd) ? now.until(leaseEnd).plusSeconds(1).minusNanos(1).toSeconds() : 0;
        return Duration.ofSeconds(Math.max(wanted.toSeconds(), left));
    }

    void expire(Moment now, List<QdiskEffect> effects) {
        if (isMaster() && !now.isBefore(leaseEnd)) {
            resign("the lease was not renewed in time", effects);
        }
    }

    void resign(String why, List<QdiskEffect> effects) {
        if (claims()) {
            effects.add(new QdiskEffect.Log((isMaster() ? "Giving up master role: " : "Withdrawing bid: ") + why));
        }
        role = Role.FOLLOWER;
        granted = NodeSet.EMPTY;
    }

    boolean claims() {
        return role != Role.FOLLOWER;
    }

    boolean isMaster() {
        return role == Role.MASTER;
    }

    Moment leaseEnd() {
        return leaseEnd;
    }

    NodeSet granted() {
        return granted;
    }
}
