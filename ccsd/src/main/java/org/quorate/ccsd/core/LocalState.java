package org.quorate.ccsd.core;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.ccsd.core.GroupMessage.Announce;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Victim;
import org.quorate.wire.Refused;

/** This node's active configuration and epoch: what all parts of the core know of. */
final class LocalState {
    private final NodeId self;
    /** What is in force on this node. */
    private Candidate active;
    /** What {@link #active} rests on; changes with it. */
    private Basis basis;
    /** What a quorate cluster agreed on last while this node was in it, also before this start. */
    private Optional<Candidate> agreed;
    /** Whether a quorate cluster has agreed on something with this node since ccsd was started. */
    private boolean hasAgreed;
    /** An update that may be in force on a node that is away; its version is higher than that of {@link #active}. */
    private Optional<Candidate> interrupted;
    /** The current epoch; NONE while there is no link to cmand. */
    private Epoch epoch = Epoch.NONE;
    /** The number of the voting record of {@link #epoch}; 0 if it is not known. */
    private long record;
    /** How many nodes the configuration had when {@link #epoch} began. */
    private int nodes;
    /** Nodes that failed and are not fenced yet; those of {@link #epoch} to begin with. */
    private List<Victim> victims = List.of();
    /** Why {@link #active} is not on the disk; empty when it is. */
    private String trouble = "";
    /** Whether it is not known yet if the disk takes {@link #active}; nothing is announced until then. */
    private boolean writing;

    LocalState(NodeId self, Candidate active, Basis basis, Optional<Candidate> interrupted) {
        this.self = self;
        this.active = active;
        this.basis = basis;
        this.agreed = basis.agreed() ? Optional.of(active) : Optional.empty();
        this.interrupted = interrupted.filter(one -> one.version() > active.version());
    }

    NodeId self() {
        return self;
    }

    Candidate active() {
        return active;
    }

    /** What a quorate cluster agreed on when this node last was in one. */
    Optional<Candidate> agreed() {
        return agreed;
    }

    Basis basis() {
        return basis;
    }

    boolean isAgreed() {
        return basis.agreed();
    }

    boolean hasAgreed() {
        return hasAgreed;
    }

    /** All members of a quorate epoch have what this node has. */
    void agree(long since) {
        recordAgreement(active, new Basis(since, true));
    }

    /** Takes this as being in force in the quorate cluster that this node is in. */
    void recordAgreement(Candidate candidate, Basis restsOn) {
        take(candidate, restsOn);
        hasAgreed = true;
    }

    /** Takes this as being in force; what was interrupted before it is over. */
    void take(Candidate candidate, Basis restsOn) {
        writing |= !candidate.equals(active);
        active = candidate;
        basis = restsOn;
        if (restsOn.agreed()) {
            agreed = Optional.of(candidate);
        }
        interrupted = interrupted.filter(one -> one.version() > candidate.version());
    }

    /** An update that was staged here when the membership changed: it may be in force somewhere. */
    Optional<Candidate> interrupted() {
        return interrupted;
    }

    void interrupt(Optional<Candidate> candidate) {
        interrupted = candidate;
    }

    Epoch epoch() {
        return epoch;
    }

    /**
     * The {@link Basis#epoch} of an agreement that is made now, on top of one with the given number. Epoch numbers can
     * repeat, and serve only until cmand has named a record.
     */
    long nextAgreement(long latest) {
        return Math.max(record > 0 ? record : epoch.number(), latest);
    }

    void enter(Epoch installed, int configuredNodes, long recordNumber) {
        epoch = installed;
        record = recordNumber;
        nodes = configuredNodes;
        victims = installed.victims();
    }

    /** A victim of this epoch is none any more. */
    void settle(NodeId node, long through) {
        victims = victims.stream().filter(one -> !one.id().equals(node) || one.failedAt() > through).toList();
    }

    /**
     * Why others may be quorate without this node: as many as quorum needs here failed and are not fenced, which two
     * nodes say of each other when they are cut apart. Each of the halves could make the next version then, and what
     * one of them was told is done would be undone once they meet.
     */
    Optional<Refused> rival() {
        return victims.size() < epoch.quorum() ? Optional.empty() : Optional.of(new Refused("EAGAIN",
                victims.stream().map(victim -> victim.name().name()).collect(Collectors.joining(", "))
                        + " failed but may still be quorate and make a conflicting update",
                "wait until it is fenced. If the fencing keeps failing, as with a wrong password, switch it off by"
                        + " hand and run fence_ack_manual " + victims.getFirst().name()));
    }

    boolean isMember() {
        return epoch.has(self);
    }

    /** Why what is in force is not on the disk; empty when it is. */
    String trouble() {
        return trouble;
    }

    boolean isWriting() {
        return writing;
    }

    /** The disk has taken what is in force, or says why not. */
    void written(String why) {
        writing = false;
        trouble = why;
    }

    Announce announcement() {
        return new Announce(active.version(), active.digest(), isAgreed(), trouble, basis.epoch(), hasAgreed);
    }

    /** The members whose ccsd takes part, in the order of their ids. */
    List<NodeId> members() {
        return epoch.groupMembers(Distribution.GROUP);
    }

    /** Whether the ccsd of every node takes part. */
    boolean isEveryNodePresent() {
        return members().size() >= nodes;
    }

    /**
     * Whether the members whose ccsd takes part are quorate by themselves. One of them alone, while the others' are
     * started anew, must not decide what the cluster has agreed on.
     */
    boolean mayDecide() {
        int all = epoch.members().stream().mapToInt(Member::votes).sum();
        int silent = epoch.members().stream().filter(member -> !member.isIn(Distribution.GROUP))
                .mapToInt(Member::votes).sum();
        return epoch.quorate() && isMember() && Math.max(all, epoch.votes()) - silent >= epoch.quorum();
    }

    NodeName name(NodeId node) {
        return epoch.member(node).map(Member::name).orElseGet(() -> new NodeName("node " + node));
    }

    /** Why this configuration cannot follow the one in force. */
    Optional<Refused> whyNot(Candidate candidate) {
        if (!candidate.cluster().equals(active.cluster())) {
            return Optional.of(new Refused("EINVAL", "the new configuration is for cluster " + candidate.cluster()
                    + ", this is " + active.cluster()));
        }
        if (candidate.version() <= active.version()) {
            return Optional.of(new Refused("EINVAL", "version " + candidate.version() + " is not greater than "
                    + active.version() + ", which is in force", "raise config_version"));
        }
        // Should the interrupted one be in force on a node that is away, no other may ever have its number.
        return interrupted.filter(one -> candidate.version() <= one.version() && !candidate.equals(one))
                .map(one -> new Refused("EINVAL", "an update to version " + one.version() + " (" + one.checksum()
                        + ") was interrupted and may be active on an absent node",
                        "repeat the update with the same file, or raise config_version to " + (one.version() + 1)));
    }
}
