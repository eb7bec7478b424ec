package org.quorate.cman.core.decision;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.cman.core.message.Fencing;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.message.TakeoverState;
import org.quorate.cman.core.message.VoteChange;
import org.quorate.cman.core.quorum.Admission;
import org.quorate.cman.core.quorum.FailureRecords;
import org.quorate.cman.core.quorum.Survivors;
import org.quorate.cman.core.quorum.Tally;
import org.quorate.cman.core.voting.Holder;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.Exclusion;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover;

/**
 * The result of an exchange. Every member computes the same from the reports.
 *
 * @param admission who is a node of this cluster
 * @param survivors who goes on
 * @param tally     the votes
 * @param changes   the orders that it follows
 * @param history   the merged records
 * @param record    the record under which the members act; empty without quorum, and during a takeover
 * @param diskStore the member that must store the record on the quorum disk too, if any
 * @param victims   in the order of their ids
 * @param takeover  as the members carry it on
 * @param stayOff   whether nodes must stay off once an override has fenced them
 */
public record Agreement(Admission admission, Survivors survivors, Tally tally, List<VoteChange> changes,
        VotingHistory history, Optional<VotingRecord> record, Optional<Peer> diskStore, List<Absentee> victims,
        TakeoverState takeover, boolean stayOff) {

    /** The number of the epoch. */
    public long number() {
        return admission.nextEpoch();
    }

    /** The members' reports, in the order of their ids. */
    public List<NodeReport> nodes() {
        return survivors.nodes();
    }

    /** Whether the members may act. */
    public boolean quorate() {
        return tally.quorate();
    }

    /** The members as the daemons see them. */
    public List<Member> members() {
        return nodes().stream().map(node -> new Member(node.id(), node.name(), node.incarnation(),
                tally.members().get(node.id()), node.configVersion(), node.groups(), node.addresses(),
                node.joinedAtMillis())).toList();
    }

    /** The record that all members must store before any of them installs the epoch. */
    public Optional<VotingRecord> proposal() {
        return record.filter(one -> !history.formed().contains(one));
    }

    /** Whether the last of two nodes gives its absent peer's vote back, which the disk learns from one more record. */
    public boolean returnsVote() {
        return nodes().size() == 1 && record.filter(one -> !one.votes().isLent()).isPresent()
                && history.all().anyMatch(one -> one.votes().isLent());
    }

    /**
     * Whether a cluster.conf with the same settings and a higher version would lead to the same. It would not if it
     * restored votes that an order or a leave has changed, or if a node waits to be admitted or fenced.
     */
    public boolean outlastsUpdate() {
        var configured = NextVotes.configured(new Partition(nodes()));
        return admission.refused().isEmpty() && victims.isEmpty() && record.map(VotingRecord::votes)
                .filter(votes -> votes.nodes().equals(configured.nodes()) && votes.disk() == configured.disk()
                        && votes.spare() == configured.spare()).isPresent();
    }

    /** The keepers of rgmanager's stored values. */
    public Keepers keepers() {
        return record.map(one -> one.notes().keepers()).orElseGet(() -> Keepers.unknown(NextNotes.highestEra(nodes())));
    }

    /** The keepers that the next record names, unless a member asks for others. */
    public Keepers inheritedKeepers() {
        return NextNotes.inherited(new Partition(nodes()));
    }

    /** What the members know of failures and clean leaves. */
    public FailureRecords knowledge() {
        return new Partition(nodes()).knowledge();
    }

    /** The reports of fencing that it rests on. */
    public List<Fencing> fencings() {
        return nodes().stream().flatMap(node -> node.voting().fencings().stream()).toList();
    }

    /** The takeover as the daemons see it. */
    public Takeover progress() {
        var off = takeover.victims().stream()
                .filter(victim -> fencings().stream().anyMatch(fencing -> fencing.holder().isSame(victim)))
                .map(Holder::id).toList();
        // Without quorum, the commands want to know what an override would do.
        return new Takeover(takeover.kind(), stayOff && (takeover.kind() == Takeover.Kind.ORDERED
                || takeover.kind() == Takeover.Kind.NONE && !quorate()), off);
    }

    /** The nodes that an override has left out, and those that one would leave out now. */
    public List<Exclusion> exclusions() {
        var partition = new Partition(nodes());
        // An override counts from its start: a node that is reported off may boot before the record has formed.
        var inForce = Stream.concat(NextNotes.stillExcluded(partition).stream(),
                quorate() ? OverrideRisk.leftOut(partition).stream() : Stream.empty()).distinct().toList();
        var planned = quorate() ? List.<NodeName>of() : OverrideRisk.leftOut(partition);
        return Stream.of(exclusion(Exclusion.Stage.IN_FORCE, inForce, partition),
                exclusion(Exclusion.Stage.PLANNED, planned, partition)).flatMap(Optional::stream).toList();
    }

    private static Optional<Exclusion> exclusion(Exclusion.Stage stage, List<NodeName> nodes, Partition partition) {
        return nodes.isEmpty() ? Optional.empty() : Optional.of(new Exclusion(stage, OverrideRisk.harm(partition),
                nodes.stream().map(NodeName::name).toList()));
    }

    /** Whether this is the takeover of booted nodes that have a majority of both their records and cluster.conf. */
    public boolean isStartOfMajority() {
        if (takeover.kind() != Takeover.Kind.STARTUP) {
            return false;
        }
        var partition = new Partition(nodes());
        return partition.hasMajority() && partition.isMajorityOfFile();
    }

    /** Whether these records, or a takeover of the members, have had this node as a victim until now. */
    public boolean hadVictim(NodeName node) {
        return Stream.concat(history.all().flatMap(one -> one.victims().stream()),
                        nodes().stream().flatMap(member -> member.voting().takeover().victims().stream()))
                .anyMatch(victim -> victim.name().equals(node));
    }

    /** The nodes that an override would switch off. */
    public List<NodeName> overrideFences() {
        return quorate() ? List.of() : Takeovers.others(new Partition(nodes())).stream().map(Holder::name).toList();
    }
}
