package org.quorate.cman.core.watchdog;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.api.cman.NodeName;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.message.QuietTimes;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.time.Moment;

/**
 * The confirmations that this node gives and gets. A node confirms another's record until it has stored a later one.
 * Every later record needs one node of any majority, so once it has formed, no majority confirms the older one.
 */
public final class Confirmations {
    private final LocalMember me;
    private final DiskMastery disk;
    /** For each node, this one included, when the latest question was asked that it has confirmed. */
    private final TreeMap<NodeName, Moment> received = new TreeMap<>();
    /** The same for the quorum disk, through another node as its master. */
    private Optional<Moment> receivedFromDisk = Optional.empty();
    /** When this node last confirmed each other one. */
    private final TreeMap<NodeName, Moment> given = new TreeMap<>();
    /** The first event of this cmand. An earlier cmand of this node may have confirmed anybody until then. */
    private Optional<Moment> started = Optional.empty();

    public Confirmations(LocalMember me, DiskMastery disk) {
        this.me = me;
        this.disk = disk;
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
        long number = installed.get().number();
        if (knowsNothingAfter(number)) {
            received.put(me.self().name(), now);
        }
        return List.of(new MembershipEffect.Multicast(
                new CmanMessage.AskConfirmation(me.self().name(), number, now.nanos(), false)));
    }

    /** Answers whatever this node's own settings are, as an update does not reach all nodes at once. */
    public List<MembershipEffect> answer(Peer from, CmanMessage.AskConfirmation asked, Moment now) {
        if (from.equals(me.self().peer()) || !knowsNothingAfter(asked.record())) {
            return List.of();
        }
        given.put(asked.node(), now);
        boolean withDisk = me.voting().installed().filter(record -> disk.confirms(record, now)).isPresent();
        return List.of(
                new MembershipEffect.SendTo(from, new CmanMessage.Confirmed(asked.askedNanos(), withDisk, false)));
    }

    /** A node without records may have lost a later one. */
    private boolean knowsNothingAfter(long record) {
        var history = me.voting().history();
        return !history.isBlank() && history.highestNumber() <= record;
    }

    /** A mere confirmation of membership does not count: the others' wait does not allow for it. */
    public void heard(Peer from, CmanMessage.Confirmed confirmed) {
        me.lastHeard(from).filter(_ -> !confirmed.asMember()).ifPresent(node -> {
            var asked = new Moment(confirmed.askedNanos());
            received.merge(node.name(), asked, (known, _) -> known.isBefore(asked) ? asked : known);
            if (confirmed.withDisk() && receivedFromDisk.filter(asked::isBefore).isEmpty()) {
                receivedFromDisk = Optional.of(asked);
            }
        });
    }

    /** Whether a majority of the installed record has confirmed it within the lease. */
    boolean holdLease(Duration lease, Moment now) {
        var nodes = received.entrySet().stream().filter(one -> now.isBefore(one.getValue().plus(lease)))
                .map(Map.Entry::getKey).toList();
        boolean relayed = receivedFromDisk.filter(asked -> now.isBefore(asked.plus(lease))).isPresent();
        return me.voting().installed()
                .filter(record -> record.votes().isMajority(nodes, relayed || disk.confirms(record, now))).isPresent();
    }

    /** The times for the victims of a record that this node has stored, and so confirms no more. */
    public QuietTimes quietFor(VotingRecord stored, Moment now) {
        var own = stored.victims().stream().flatMap(victim -> Stream.ofNullable(given.get(victim.name())))
                .map(last -> last.until(now)).min(Duration::compareTo).orElse(uptime(now));
        return new QuietTimes(own.toMillis(), disk.age(now).toMillis());
    }
}
