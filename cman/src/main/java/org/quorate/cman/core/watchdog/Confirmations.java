package org.quorate.cman.core.watchdog;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.message.QuietTimes;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.NodeName;
import org.quorate.time.Moment;

/**
 * The confirmations that this node gives and gets. A node confirms another until it has stored a record that is later
 * than the other's installed one, and does not have it as a member. The first such record to form needs a majority of
 * the one before, which the other has stored. So it needs a majority of every record that it has, and then gets none.
 */
public final class Confirmations {
    private final LocalMember me;
    private final DiskMastery disk;
    private final AccessLease access;
    private final UnbrokenMemberships memberships = new UnbrokenMemberships();
    /** The members of the agreement whose record this node began to store last. They may be in no epoch with it yet. */
    private List<NodeReport> storingWith = List.of();
    /** When this node first began to store a record since it installed one; empty if it has not. */
    private Optional<Moment> storingSince = Optional.empty();
    /** For each node, this one included, when the latest question was asked that it has confirmed. */
    private final TreeMap<NodeName, Moment> received = new TreeMap<>();
    /** The same for the quorum disk, through another node as its master. */
    private Optional<Moment> receivedFromDisk = Optional.empty();
    /** When this node last confirmed each other one. */
    private final TreeMap<NodeName, Moment> given = new TreeMap<>();
    /** The peer whose storage this node has cut off in a takeover; empty once it is no victim of that. */
    private Optional<NodeName> withheldFrom = Optional.empty();
    /** The first event of this cmand. An earlier cmand of this node may have confirmed anybody until then. */
    private Optional<Moment> started = Optional.empty();

    public Confirmations(LocalMember me, DiskMastery disk, AccessLease access) {
        this.access = access;
        this.me = me;
        this.disk = disk;
        memberships.stores(me.voting().history());
    }

    /** Must precede each event. */
    public void timeIs(Moment now) {
        started = started.or(() -> Optional.of(now));
    }

    /** The time since the first event. */
    Duration uptime(Moment now) {
        return started.orElseThrow().until(now);
    }

    /** Asks all members to confirm the installed record. */
    List<MembershipEffect> ask(Moment now) {
        var installed = me.voting().installed();
        if (installed.isEmpty()) {
            return List.of();
        }
        var question = question(installed.get(), now);
        if (memberships.confirm(question)) {
            received.put(me.self().name(), now);
        }
        return List.of(new MembershipEffect.Multicast(question));
    }

    private CmanMessage.AskConfirmation question(VotingRecord installed, Moment now) {
        return new CmanMessage.AskConfirmation(me.self().name(), installed.number(), now.nanos(), false, true);
    }

    /** This node begins to store these records, the last of which the agreement proposes. */
    public void storing(Agreement agreement, VotingHistory history, Moment now) {
        memberships.stores(history);
        storingWith = agreement.nodes();
        storingSince = storingSince.or(() -> Optional.of(now));
    }

    /** A record that was kept unchanged may be new to this node. */
    public void epochInstalled(Agreement agreement) {
        if (agreement.record().isPresent()) {
            memberships.stores(me.voting().history());
            storingSince = Optional.empty();
        }
    }

    /** Confirms this peer no more, or all again. A takeover stores no record that would end that peer's lease. */
    void withholdFrom(Optional<NodeName> peer) {
        withheldFrom = peer;
    }

    /** Answers whatever this node's own settings are, as an update does not reach all nodes at once. */
    public List<MembershipEffect> answer(Peer from, CmanMessage.AskConfirmation asked, Moment now) {
        if (from.equals(me.self().peer()) || !memberships.confirm(asked)
                || withheldFrom.equals(Optional.of(asked.node()))) {
            return List.of();
        }
        given.put(asked.node(), now);
        boolean withDisk = disk.confirms(asked, now);
        return List.of(
                new MembershipEffect.SendTo(from, new CmanMessage.Confirmed(asked.askedNanos(), withDisk, false)));
    }

    /** A mere confirmation of membership does not count: the others' wait does not allow for it. */
    public void heard(Peer from, CmanMessage.Confirmed confirmed) {
        var sender = me.lastHeard(from).or(() -> storingWith.stream().filter(one -> one.peer().equals(from)).findAny());
        sender.filter(_ -> !confirmed.asMember()).ifPresent(node -> {
            var asked = new Moment(confirmed.askedNanos());
            received.merge(node.name(), asked, (known, _) -> known.isBefore(asked) ? asked : known);
            if (confirmed.withDisk() && receivedFromDisk.filter(asked::isBefore).isEmpty()) {
                receivedFromDisk = Optional.of(asked);
            }
        });
    }

    /**
     * Whether a majority of each record has confirmed this node within the lease. A record that is not installed yet
     * needs none during its first lease: it cannot have formed earlier, and no wait for this node counts from before.
     */
    boolean holdLease(Duration lease, Moment now) {
        return holdLease(lease, access.holds(lease, now), now);
    }

    /** The same without the shared disks. */
    boolean holdByVotes(Duration lease, Moment now) {
        return holdLease(lease, false, now);
    }

    private boolean holdLease(Duration lease, boolean withAccess, Moment now) {
        var installed = me.voting().installed();
        if (installed.isEmpty()) {
            return false;
        }
        var nodes = received.entrySet().stream().filter(one -> now.isBefore(one.getValue().plus(lease)))
                .map(Map.Entry::getKey).toList();
        boolean relayed = receivedFromDisk.filter(asked -> now.isBefore(asked.plus(lease))).isPresent();
        boolean withDisk = relayed || disk.confirms(question(installed.get(), now), now);
        boolean young = storingSince.filter(begun -> now.isBefore(begun.plus(lease))).isPresent();
        return (withAccess || !access.isNeededBeside(nodes, withDisk))
                && Stream.concat(installed.stream(), young ? Stream.empty() : me.voting().history().all())
                        .allMatch(record -> record.votes().isMajority(nodes, withDisk)
                                || withAccess && access.countsFor(record));
    }

    /** The times for the victims of a record that this node has stored, and so confirms no more. */
    public QuietTimes quietFor(VotingRecord stored, Moment now) {
        var own = stored.victims().stream().flatMap(victim -> Stream.ofNullable(given.get(victim.name())))
                .map(last -> last.until(now)).min(Duration::compareTo).orElse(uptime(now));
        return new QuietTimes(own.toMillis(), disk.age(now).toMillis());
    }
}
