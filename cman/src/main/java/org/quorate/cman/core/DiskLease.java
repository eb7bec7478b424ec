package org.quorate.cman.core;

import java.util.List;
import java.util.Optional;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingText;
import org.quorate.cman.core.watchdog.DiskMastery;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.DiskGroups;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/**
 * The lease that this node's qdiskd has given. Only the disk's master reports votes in an exchange, so they count in
 * no epoch without it. A node that stands by reports 0 votes; one without a lease reports no device.
 */
final class DiskLease {
    private final LocalMember me;
    private final DiskMastery mastery;
    /** The latest lease, which may have ended; empty while no qdiskd has registered. */
    private Optional<CmanRequest.LeaseDevice> lease = Optional.empty();
    /** The peers that the present exchange counts on. */
    private List<Peer> peers = List.of();
    /** The unanswered {@link CmanRequest.AwaitPartition}. */
    private Optional<MembershipEvent.ClientAsked> waiting = Optional.empty();
    /** The records that {@link #lease} shows on the disk; empty if the disk cannot store any. */
    private Optional<VotingHistory> records = Optional.empty();
    /** The text that qdiskd is asked to store; empty for none. */
    private String toStore = "";
    /** The last word about this node's services; empty before the first. */
    private Optional<Told> told = Optional.empty();

    private record Told(long client, int services) {}

    DiskLease(LocalMember me, DiskMastery mastery) {
        this.me = me;
        this.mastery = mastery;
    }

    /** Replaces the lease and returns its end. */
    Moment renew(CmanRequest.LeaseDevice next, Moment now) {
        if (lease.filter(last -> last.stores() == next.stores() && last.records().equals(next.records())).isEmpty()) {
            var blocks = next.records().stream().map(VotingText::parse).toList();
            records = next.stores() && blocks.stream().allMatch(Optional::isPresent)
                    ? Optional.of(VotingHistory.merge(blocks.stream().flatMap(Optional::stream).toList()))
                    : Optional.empty();
        }
        lease = Optional.of(next);
        var end = new Moment(next.untilNanos());
        records.filter(_ -> !next.granted().isEmpty())
                .ifPresentOrElse(read -> mastery.renew(end, read, now), mastery::end);
        return end;
    }

    /** Asks qdiskd to store these records, or nothing if there are none. The disk's format has no notes. */
    void store(VotingHistory history) {
        toStore = VotingText.write(history.withoutNotes());
    }

    void drop() {
        lease = Optional.empty();
        mastery.end();
    }

    /** Applies the lease to the quorum device; returns whether its votes, or its right to them, have changed. */
    boolean update(List<Peer> counting, Moment now) {
        peers = counting;
        if (lease.isEmpty()) {
            return false;
        }
        var device = me.device();
        int before = device.votes();
        var recordsBefore = device.records();
        var granted = lease.get().granted();
        // After a loss qdiskd decides again: the lost members may form the better partition.
        boolean holds = !granted.isEmpty() && reachable().containsAll(granted);
        device.register(lease.get().name(), holds ? me.settings().disk().votes() : 0);
        device.poll(now.isBefore(new Moment(lease.get().untilNanos())), now);
        device.holds(records);
        boolean erased = device.records().filter(VotingHistory::isBlank).isPresent()
                && !recordsBefore.equals(device.records());
        return device.votes() != before || device.records().isPresent() != recordsBefore.isPresent() || erased;
    }

    List<MembershipEffect> awaitPartition(MembershipEvent.ClientAsked asked) {
        waiting = Optional.of(asked);
        return List.of();
    }

    void clientGone(long client) {
        waiting = waiting.filter(asked -> asked.client() != client);
    }

    /** Answers the waiting request once its partition is out of date. */
    List<MembershipEffect> reportPartition() {
        if (waiting.isEmpty()) {
            return List.of();
        }
        var asked = waiting.get();
        var partition = new CmanReply.Partition(me.epoch(), reachable(), toStore);
        if (partition.awaitChange().equals(asked.what())) {
            return List.of();
        }
        waiting = Optional.empty();
        return List.of(new MembershipEffect.Reply(asked.client(), asked.request(), partition));
    }

    /** Tells qdiskd how many services run here, unless it knows that. */
    List<MembershipEffect> reportServices() {
        var news = me.groups().ownerOf(CmanRequest.LeaseDevice.GROUP)
                .map(client -> new Told(client, me.voting().services()));
        if (news.isEmpty() || news.equals(told)) {
            return List.of();
        }
        told = news;
        return List.of(new MembershipEffect.TellClient(news.get().client(),
                DiskGroups.servicesRun(news.get().services(), me.epoch().number(), me.self().id())));
    }

    private List<NodeId> reachable() {
        return me.epoch().members().stream().filter(member -> peers.contains(me.lastHeard(member.name()).peer()))
                .map(Member::id).toList();
    }
}
