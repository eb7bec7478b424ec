package org.quorate.cman.core.decision;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cman.core.message.ConfiguredNode;
import org.quorate.cman.core.message.Fencing;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.TakeoverState;
import org.quorate.cman.core.message.VoteChange;
import org.quorate.cman.core.message.VoteSettings;
import org.quorate.cman.core.quorum.FailureRecords;
import org.quorate.cman.core.quorum.Quorum;
import org.quorate.cman.core.voting.Holder;
import org.quorate.cman.core.voting.Start;
import org.quorate.cman.core.voting.VoteTable;
import org.quorate.cman.core.voting.Voter;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover;

/** The members of an exchange, and what they know together. */
final class Partition {
    /** In the order of their ids. */
    private final List<NodeReport> members;
    /** The names of {@link #members}. */
    private final List<NodeName> names;
    /** The same as the rules see them. */
    private final List<Voter> voters;
    private final Optional<NodeReport> diskMaster;
    private final VotingHistory history;
    private final NodeReport newestFile;
    private final FailureRecords knowledge = new FailureRecords();

    Partition(List<NodeReport> members) {
        this.members = members;
        names = members.stream().map(NodeReport::name).toList();
        voters = members.stream().map(NodeReport::voter).toList();
        diskMaster = members.stream().filter(node -> node.deviceVotes() > 0 && node.voting().diskStores()).findFirst();
        history = VotingHistory.merge(Stream.concat(members.stream().map(node -> node.voting().history()),
                diskMaster.stream().map(master -> master.voting().disk())).toList());
        newestFile = Collections.max(members, Comparator.comparingInt(NodeReport::configVersion));
        members.forEach(node -> knowledge.merge(node.standings()));
    }

    List<NodeReport> members() {
        return members;
    }

    List<NodeName> names() {
        return names;
    }

    List<Voter> voters() {
        return voters;
    }

    /** The merged records of the members and their quorum disk. */
    VotingHistory history() {
        return history;
    }

    /** The member that speaks for a quorum disk that can store a record. */
    Optional<NodeReport> diskMaster() {
        return diskMaster;
    }

    /** Whether the quorum disk is with the members, and has a record. */
    boolean diskRemembers() {
        return diskMaster.filter(master -> !master.voting().disk().isBlank()).isPresent();
    }

    boolean hasMajority() {
        return history.hasMajority(voters, diskRemembers());
    }

    boolean isWarm() {
        return history.isWarm(voters);
    }

    /** Whether two nodes have all votes of every record, and the members have at least half of them. */
    boolean hasHalfOfTwoVoters() {
        return history.all().map(VotingRecord::votes)
                .allMatch(votes -> votes.hasTwoVotersAtMost() && 2 * votes.of(names, false) >= votes.total());
    }

    /** The nodes of cluster.conf that are no members. */
    List<ConfiguredNode> absent() {
        return settings().nodes().stream().filter(node -> !names.contains(node.name())).toList();
    }

    boolean isComplete() {
        return absent().isEmpty();
    }

    /** Whether the members have more than half of the votes of cluster.conf, however few they are told to expect. */
    boolean isMajorityOfFile() {
        return 2 * configuredQuorum().present() > settings().sum();
    }

    /** Whether the members would have a majority of a record with these votes. */
    boolean isMajorityOf(VoteTable votes) {
        return votes.isMajority(names, diskMaster.isPresent());
    }

    /** The votes that a member reports for a quorum device; 0 while one stands by for them, -1 without one. */
    int device() {
        return members.stream().mapToInt(NodeReport::deviceVotes).max().orElse(-1);
    }

    /** Whether all members use the same version of cluster.conf. */
    boolean hasOneVersion() {
        return newestFile.configVersion() > 0
                && members.stream().allMatch(node -> node.configVersion() == newestFile.configVersion());
    }

    /** The settings of the newest cluster.conf among the members. */
    VoteSettings settings() {
        return newestFile.voting().settings();
    }

    /** A number that differs, as good as always, for another version or other votes of cluster.conf. */
    int source() {
        return (newestFile.configVersion() + " " + settings().disk() + settings().nodes().stream()
                .map(node -> " " + node.name() + " " + node.votes()).collect(Collectors.joining())).hashCode();
    }

    /** The most votes that a member is configured to expect. */
    int expected() {
        return members.stream().filter(node -> node.configVersion() == newestFile.configVersion())
                .mapToInt(node -> node.voting().settings().expected()).max().orElseThrow();
    }

    /** The quorum by cluster.conf alone. */
    Quorum configuredQuorum() {
        int present = members.stream().mapToInt(node -> node.voting().settings().own()).sum() + Math.max(device(), 0);
        return Quorum.of(expected(), present, isTwoNode());
    }

    boolean isTwoNode() {
        return members.size() <= 2 && members.stream().allMatch(NodeReport::twoNode);
    }

    /** A quorum disk already lets the last node go on, and would outvote the few that are left. */
    boolean isLastNodeStanding() {
        return settings().lastNodeStanding() && settings().disk() == 0;
    }

    /** What the members know of failures and clean leaves. */
    FailureRecords knowledge() {
        return knowledge;
    }

    boolean hasLeft(Holder holder) {
        return holder.incarnation() > 0
                && knowledge.knowsCleanLeave(new Start(holder.id(), holder.name(), holder.incarnation()));
    }

    boolean isLeaving(NodeReport member) {
        return knowledge.knowsCleanLeave(member.start());
    }

    Stream<Fencing> fencings() {
        return members.stream().flatMap(node -> node.voting().fencings().stream());
    }

    /** The latest report that this holder is off. */
    Optional<Fencing> fencingOf(Holder holder) {
        return fencings().filter(fencing -> fencing.holder().isSame(holder))
                .min(Comparator.comparingLong(fencing -> fencing.isPromise() ? -1 : fencing.ageMillis()));
    }

    /** The orders of the members that have lost nobody since. Any other was given without knowing of a failure. */
    List<VoteChange> orders() {
        return ordering().flatMap(node -> node.voting().orders().stream()).toList();
    }

    /** Whether one of these orders was given without quorum, or an ordered takeover is under way. */
    boolean isOrdered() {
        return ordering().anyMatch(node -> !node.quorate()) || takeover().kind() == Takeover.Kind.ORDERED;
    }

    private Stream<NodeReport> ordering() {
        return members.stream().filter(node -> !node.voting().orders().isEmpty() && hasAll(node.lastMembers()));
    }

    boolean hasAll(List<Start> nodes) {
        return nodes.stream().allMatch(start -> names.contains(start.name()));
    }

    /** The takeover that members are in, as far as it has come, unless it has lost one of them. */
    TakeoverState takeover() {
        return members.stream().filter(node -> node.voting().takeover().kind() != Takeover.Kind.NONE)
                .filter(node -> hasAll(node.voting().takeover().members()))
                // Its record has formed where a member has installed one since.
                .filter(node -> members.stream().noneMatch(other -> other.voting().recordedIn() > node.last()))
                .max(Comparator.comparing((NodeReport node) -> node.quorate()).thenComparingLong(NodeReport::last))
                .map(node -> node.voting().takeover()).orElse(TakeoverState.NONE);
    }
}
