package org.quorate.cman.core.watchdog;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.time.Moment;

/**
 * The lease on this node's quorum, which runs in every cluster. Heartbeats show that the others are alive, but not that
 * they still count this node as a member. So it asks them.
 *
 * <p>No other node relies on when this lease ends. It is therefore more lenient than that of {@link Confirmations}: an
 * answer depends only on the last record, and peers that have left the view are a matter for the exchange.
 */
public final class MembershipLease {
    /** The length of the lease, in token timeouts. Heartbeats find a dead peer within one and a half. */
    private static final int TIMEOUTS = 2;

    private final LocalMember me;
    /** The record of the present epoch; empty while no lease runs. */
    private Optional<VotingRecord> record = Optional.empty();
    /** For each other peer that this node depends on, the time of the last question that it confirmed. */
    private final TreeMap<Peer, Moment> confirmed = new TreeMap<>();
    /** When the pending LeaseDue timer expires; there is at most one. */
    private Optional<Moment> due = Optional.empty();
    /** The lease does not end before this moment, which is a token timeout after this node last stood still. */
    private Moment graceEnd = Moment.START;

    public MembershipLease(LocalMember me) {
        this.me = me;
    }

    /** An epoch is a confirmation by all its members. */
    public List<MembershipEffect> epochInstalled(Agreement agreement, Moment now) {
        record = agreement.record();
        confirmed.clear();
        agreement.nodes().stream().map(NodeReport::peer).filter(this::isOther)
                .forEach(peer -> confirmed.put(peer, now));
        return record.isPresent() && due.isEmpty() ? List.of(wakeLater(now)) : List.of();
    }

    /**
     * Asks for confirmations, twice in a token timeout.
     *
     * @param peers those that this node depends on now: the members, or all that an exchange waits for
     */
    public List<MembershipEffect> renew(List<Peer> peers, Moment now) {
        // The others may have been paused too, and get as long to resume as heartbeats give them.
        if (due.orElseThrow().plus(interval().dividedBy(2)).isBefore(now)) {
            graceEnd = now.plus(me.settings().silence());
        }
        due = Optional.empty();
        // A node that is leaving holds nothing, and later records do not have it as a member.
        record = record.filter(_ -> !me.groups().closed());
        if (record.isEmpty()) {
            return List.of();
        }
        confirmed.keySet().retainAll(peers);
        peers.stream().filter(this::isOther).forEach(peer -> confirmed.putIfAbsent(peer, now));
        var question =
                new CmanMessage.AskConfirmation(me.self().name(), record.get().number(), now.nanos(), true, false);
        return confirmed.isEmpty() ? List.of(wakeLater(now))
                : List.of(new MembershipEffect.Multicast(question), wakeLater(now));
    }

    /** The peers whose silence has ended the lease; empty while it holds. It follows {@link #renew}. */
    public List<Peer> endedBy(Moment now) {
        var silent = confirmed.keySet().stream().filter(peer -> !now.isBefore(confirmed.get(peer).plus(length())))
                .toList();
        return silent.isEmpty() || record.isEmpty() || now.isBefore(graceEnd) || hasMajorityWithout(silent)
                ? List.of() : silent;
    }

    private boolean hasMajorityWithout(List<Peer> silent) {
        var names = me.agreement().orElseThrow().nodes().stream()
                .filter(node -> !isOther(node.peer()) || confirmed.containsKey(node.peer()))
                .filter(node -> !silent.contains(node.peer())).map(NodeReport::name).toList();
        return record.orElseThrow().votes().isMajority(names, false);
    }

    /** Confirms the asker unless this node knows of a later record, formed or not, that leaves it out. */
    public List<MembershipEffect> answer(Peer from, CmanMessage.AskConfirmation asked) {
        boolean excluded = me.voting().history().last().filter(last -> last.number() > asked.record()
                && last.members().stream().noneMatch(member -> member.name().equals(asked.node()))).isPresent();
        var answer = new CmanMessage.Confirmed(asked.askedNanos(), false, true);
        return excluded || !isOther(from) ? List.of() : List.of(new MembershipEffect.SendTo(from, answer));
    }

    /** An answer counts from its question: it may have waited in a queue while this node was paused. */
    public void heard(Peer from, CmanMessage.Confirmed answer) {
        var asked = new Moment(answer.askedNanos());
        confirmed.computeIfPresent(from, (_, known) -> known.isBefore(asked) ? asked : known);
    }

    /** How long a confirmation counts. */
    public Duration length() {
        return me.settings().silence().multipliedBy(TIMEOUTS);
    }

    private Duration interval() {
        return me.settings().silence().dividedBy(2);
    }

    private boolean isOther(Peer peer) {
        return !peer.equals(me.self().peer());
    }

    private MembershipEffect wakeLater(Moment now) {
        due = Optional.of(now.plus(interval()));
        return new MembershipEffect.WakeAt(due.get(), new MembershipEvent.LeaseDue());
    }
}
