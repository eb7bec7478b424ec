package org.quorate.cman.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.time.Moment;

/**
 * Group messages that wait until a quorum has confirmed the epoch. A node that resumes from a pause still believes in
 * its old epoch for a token timeout, and must not start fencing by it. Nor by the confirmations that it then reads:
 * they may have been sent before the pause. So after a pause, such a message ends the epoch.
 */
final class EpochConfirmation {
    private final LocalMember me;
    private final Ordering ordering;
    /** The waiting messages in arrival order; all are of the current epoch. */
    private final List<CmanRequest.SendConfirmed> held = new ArrayList<>();
    /** The votes of members that have not confirmed since the last message arrived; empty while none waits. */
    private final SortedMap<Peer, Integer> unconfirmed = new TreeMap<>();
    /** The quorum disk's votes, by the members that reported them for the current epoch. */
    private final SortedMap<Peer, Integer> diskVotes = new TreeMap<>();
    /** Whether a ConfirmationOverdue timer is pending; there is at most one. */
    private boolean timing;
    /** The groups that have sent such a message in the current epoch. */
    private final Set<String> askers = new TreeSet<>();
    /** Whether this cmand has stood still for a token timeout in the current epoch. */
    private boolean paused;
    /** When the latest event was handled; never goes back. */
    private Moment lastEvent = Moment.START;

    EpochConfirmation(LocalMember me, Ordering ordering) {
        this.me = me;
        this.ordering = ordering;
    }

    /** Must precede each event. A member that is not alone has one at least twice in a token timeout. */
    void timeIs(Moment now) {
        if (me.epoch().members().size() > 1 && lastEvent.plus(me.settings().silence()).isBefore(now)) {
            paused = true;
            endEpochIfOutdated();
        }
        lastEvent = now;
    }

    private void endEpochIfOutdated() {
        if (paused && !askers.isEmpty()) {
            clear();
            me.hasNews();
        }
    }

    /** Whether a group hears nothing more in this epoch: its confirmed message may be on its way back. */
    boolean silences(String group) {
        return paused && askers.contains(group);
    }

    List<MembershipEffect> hold(MembershipEvent.ClientAsked asked, CmanRequest.SendConfirmed send, Moment now) {
        if (send.epoch() == me.epoch().number() && !me.groups().isOwner(asked.client(), send.group())) {
            return ClientRequests.refuse(asked, "EINVAL", "not in group " + send.group());
        }
        var effects = new ArrayList<MembershipEffect>();
        if (send.epoch() == me.epoch().number() && me.epoch().mayFence()) {
            held.add(send);
            askers.add(send.group());
            me.epoch().members().forEach(one -> unconfirmed.put(ordering.peerOf(one.id()).orElseThrow(), one.votes()));
            unconfirmed.remove(me.self().peer());
            endEpochIfOutdated();
            effects.addAll(ask(now));
        }
        effects.add(ClientRequests.done(asked));
        return effects;
    }

    List<MembershipEffect> overdue(Moment now) {
        timing = false;
        return ask(now);
    }

    /** Asks for the report of this epoch's exchange, which every release repeats as long as it is in that view. */
    private List<MembershipEffect> ask(Moment now) {
        var effects = new ArrayList<MembershipEffect>();
        var question = new CmanMessage.AskInfo(ordering.epoch().view(), ordering.epoch().round());
        unconfirmed.keySet().forEach(peer -> effects.add(new MembershipEffect.SendTo(peer, question)));
        if (!timing && !unconfirmed.isEmpty()) {
            timing = true;
            effects.add(new MembershipEffect.WakeAt(
                    now.plus(me.settings().exchangeRetry()), new MembershipEvent.ConfirmationOverdue()));
        }
        return effects;
    }

    void heard(Peer from, CmanMessage.Info info) {
        if (info.view().equals(ordering.epoch().view()) && info.round() == ordering.epoch().round()) {
            unconfirmed.remove(from);
        }
    }

    /** Sends the waiting messages if enough members have confirmed. */
    List<MembershipEffect> release() {
        if (held.isEmpty() || !unconfirmed.isEmpty() && !hasMajorityConfirmed()) {
            return List.of();
        }
        var sent = held.stream().map(one -> ordering.send(me.self().id(), one.group(), 0, one.payload())).toList();
        clear();
        return sent;
    }

    /** The votes of a takeover are those of a record that has yet to form. So all its members must confirm. */
    private boolean hasMajorityConfirmed() {
        var epoch = me.epoch();
        return !epoch.takeover().underWay() && epoch.votes() - unconfirmedVotes() >= epoch.quorum();
    }

    /** The disk's votes count only with their master, which may have given them to another partition by now. */
    private int unconfirmedVotes() {
        int members = unconfirmed.values().stream().mapToInt(Integer::intValue).sum();
        return unconfirmed.keySet().containsAll(diskVotes.keySet())
                ? members + diskVotes.values().stream().reduce(0, Math::max) : members;
    }

    void install(Agreement agreement) {
        clear();
        askers.clear();
        paused = false;
        diskVotes.clear();
        agreement.nodes().stream().filter(member -> member.deviceVotes() > 0)
                .forEach(member -> diskVotes.put(member.peer(), agreement.tally().device()));
    }

    private void clear() {
        held.clear();
        unconfirmed.clear();
    }
}
