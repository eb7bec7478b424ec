package org.quorate.protocol.cman;

import java.util.List;
import java.util.Optional;

/**
 * A membership that all its members agree on, with the votes and quorum that all of them computed from the same
 * inputs.
 *
 * <p>Different epochs may have the same number (partitions count for themselves), but no two nodes that have installed
 * such take each other for a member. So the number in a message tells enough to whoever speaks and listens only to
 * members of its own epoch.
 *
 * @param number   larger than that of any epoch that any member has seen
 * @param members  in the order of their ids
 * @param quorate  whether these members may act
 * @param quorum   votes needed, at least 1
 * @param votes    votes present
 * @param joined   members that were none in the receiver's last epoch, freshly started ones among them
 * @param left     nodes of the receiver's last epoch that are gone or have started anew
 * @param victims  nodes that may hold locks and are not fenced yet; the same nodes for all members of a quorate epoch
 * @param met      nodes that have been members together with the receiver since its cmand started, in the order of
 *                 their ids
 * @param takeover {@link Takeover#NONE} unless the members have to switch off all other nodes first
 * @param release  the lowest of the members, counted as {@link #THIS_RELEASE} is. A message between nodes is sent only
 *                 if that release knows it. A cmand of 0.6.0 says 0
 */
public record Epoch(
        long number,
        List<Member> members,
        boolean quorate,
        int quorum,
        int votes,
        List<NodeId> joined,
        List<Departure> left,
        List<Victim> victims,
        List<NodeId> met,
        Takeover takeover,
        int release) {
    /** The number of this release: 7 for 0.7.0. */
    public static final int THIS_RELEASE = 7;
    /** What there is before any: nobody, and not quorate. */
    public static final Epoch NONE = new Epoch(0, List.of(), false, 1, 0, List.of(), List.of(), List.of());

    /** An epoch of nodes that do not tell whom they have met. */
    public Epoch(long number, List<Member> members, boolean quorate, int quorum, int votes, List<NodeId> joined,
            List<Departure> left, List<Victim> victims) {
        this(number, members, quorate, quorum, votes, joined, left, victims, List.of());
    }

    /** An epoch without a takeover. */
    public Epoch(long number, List<Member> members, boolean quorate, int quorum, int votes, List<NodeId> joined,
            List<Departure> left, List<Victim> victims, List<NodeId> met) {
        this(number, members, quorate, quorum, votes, joined, left, victims, met, Takeover.NONE);
    }

    /** An epoch whose members all run this release. */
    public Epoch(long number, List<Member> members, boolean quorate, int quorum, int votes, List<NodeId> joined,
            List<Departure> left, List<Victim> victims, List<NodeId> met, Takeover takeover) {
        this(number, members, quorate, quorum, votes, joined, left, victims, met, takeover, THIS_RELEASE);
    }

    public Epoch {
        takeover = takeover == null ? Takeover.NONE : takeover;
        members = members == null ? List.of() : List.copyOf(members);
        joined = joined == null ? List.of() : List.copyOf(joined);
        left = left == null ? List.of() : List.copyOf(left);
        victims = victims == null ? List.of() : List.copyOf(victims);
        met = met == null ? List.of() : List.copyOf(met);
    }

    /** The same epoch after some of its victims have been fenced. */
    public Epoch withVictims(List<Victim> remaining) {
        return new Epoch(number, members, quorate, quorum, votes, joined, left, remaining, met, takeover, release);
    }

    /** Whether these members may fence their victims. */
    public boolean mayFence() {
        return quorate || takeover.underWay();
    }

    /**
     * Whether locks may be granted: only to members of a formed voting record, or others would not know whom to fence.
     * Of all takeovers, only a race has no other member.
     */
    public boolean mayGrant() {
        return quorate && (!takeover.underWay() || takeover.kind() == Takeover.Kind.RACE);
    }

    /** The member with this id. */
    public Optional<Member> member(NodeId id) {
        return members.stream().filter(m -> m.id().equals(id)).findFirst();
    }

    /** Whether the node is a member. */
    public boolean has(NodeId id) {
        return member(id).isPresent();
    }

    /** The members whose daemons have joined a group, in the order of their ids. */
    public List<NodeId> groupMembers(String group) {
        return members.stream().filter(m -> m.isIn(group)).map(Member::id).toList();
    }

    /** The lowest node id of a group: who collects and decides for it. */
    public Optional<NodeId> coordinatorOf(String group) {
        return groupMembers(group).stream().min(NodeId::compareTo);
    }

    /** Whether a node is a victim still. */
    public boolean isVictim(NodeId id) {
        return victims.stream().anyMatch(v -> v.id().equals(id));
    }

    /** Names of all members, for log lines. */
    public List<NodeName> names() {
        return members.stream().map(Member::name).toList();
    }
}
