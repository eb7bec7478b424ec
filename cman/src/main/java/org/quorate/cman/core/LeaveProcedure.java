package org.quorate.cman.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.quorate.cli.ShortList;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.FailureRecord;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEffect.LeaveNow;
import org.quorate.cman.core.state.MembershipEffect.Multicast;
import org.quorate.cman.core.state.MembershipEffect.SendTo;
import org.quorate.cman.core.state.MembershipEffect.TellClient;
import org.quorate.cman.core.state.MembershipEffect.WakeAt;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.state.MembershipEvent.ClientAsked;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.time.Moment;

/**
 * The clean leave of this node: its programs are asked, the others are told, and once they know it, it goes.
 * Quorate members first form a record in which it is no holder, as that may need its votes.
 *
 * <p>A loss of quorum resets a member with a watchdog whose services stop slowly. So a node whose votes such a member
 * needs stays as a voter for a while, and then takes them along. Doing that at once would make every shutdown of the
 * whole cluster end in a record from which only its last node can start again.
 *
 * <p>It also stays while a slow disk holds up a record that lets the others go on without its votes. They would
 * otherwise have to take over, and fence it.
 */
final class LeaveProcedure {
    /** After which it goes even if not all have heard it; who has not takes it for failed, which is safe. */
    static final Duration PATIENCE = Duration.ofSeconds(2);
    /** How long it stays for its votes. The init script and the unit give a leave at least twice that time. */
    static final Duration STAY = Duration.ofSeconds(30);

    private final LocalMember me;
    private final ClientRequests requests;
    private final Ordering ordering;
    private final ShutdownPoll shutdown = new ShutdownPoll();
    /** Peers that have not acknowledged the leave; empty unless {@link #going}. */
    private final TreeSet<Peer> unaware = new TreeSet<>();
    /** Whether the local programs agreed to a clean leave; never reset. */
    private boolean going;
    /** Whether this node was needed when it could otherwise have gone, and has been ever since. */
    private boolean staying;
    /** Whether LeaveNow was issued; never reset. */
    private boolean gone;

    LeaveProcedure(LocalMember me, ClientRequests requests, Ordering ordering) {
        this.me = me;
        this.requests = requests;
        this.ordering = ordering;
    }

    boolean underWay() {
        return going || shutdown.attempt().isPresent();
    }

    List<MembershipEffect> ask(ClientAsked asked, boolean force, boolean removed, Moment now) {
        if (underWay()) {
            return ClientRequests.refuse(asked, "EALREADY", "this node is leaving already");
        }
        if (force && me.groups().stateful()) {
            gone = true;
            return List.of(ClientRequests.done(asked), new LeaveNow(
                    "forced leave while this node holds locks: the other members will treat it as failed"));
        }
        var attempt = shutdown.begin(asked, removed, force ? List.of() : requests.withSay());
        var effects = new ArrayList<MembershipEffect>();
        if (!force) {
            for (long client : requests.withSay()) {
                effects.add(tell(client, attempt));
            }
            effects.add(new WakeAt(now.plus(me.settings().shutdownTimeout()),
                    new MembershipEvent.ShutdownOverdue(attempt.number())));
        }
        effects.addAll(follow(shutdown.outcome(), now));
        return effects;
    }

    /** One that comes while the others are being asked has a say as well. */
    List<MembershipEffect> subscribed(long client, boolean hasSay) {
        if (!hasSay || shutdown.attempt().isEmpty()) {
            return List.of();
        }
        shutdown.await(client);
        return List.of(tell(client, shutdown.attempt().get()));
    }

    private static MembershipEffect tell(long client, ShutdownPoll.Attempt attempt) {
        return new TellClient(client, new CmanEvent.ShutdownAsked(attempt.number(), attempt.removed()));
    }

    List<MembershipEffect> answered(ClientAsked asked, long attempt, boolean yes, Moment now) {
        var effects = new ArrayList<MembershipEffect>(List.of(ClientRequests.done(asked)));
        effects.addAll(follow(shutdown.answer(asked.client(), attempt, yes), now));
        return effects;
    }

    List<MembershipEffect> clientGone(long client, Moment now) {
        return follow(shutdown.gone(client), now);
    }

    List<MembershipEffect> overdue(long attempt) {
        return shutdown.attempt().isPresent() && shutdown.attempt().get().number() == attempt ? refuse() : List.of();
    }

    private List<MembershipEffect> follow(ShutdownPoll.Outcome outcome, Moment now) {
        return switch (outcome) {
            case OPEN -> List.of();
            case REFUSED -> refuse();
            case AGREED -> go(now);
        };
    }

    private List<MembershipEffect> refuse() {
        return ClientRequests.refuse(shutdown.end().asked(), "EBUSY", "a program of this node still needs the cluster");
    }

    private List<MembershipEffect> go(Moment now) {
        if (me.groups().stateful()) {
            // A program has taken state since it agreed.
            return refuse();
        }
        var agreed = shutdown.end();
        going = true;
        me.groups().close();
        var effects = new ArrayList<MembershipEffect>();
        effects.add(ClientRequests.done(agreed.asked()));
        effects.addAll(sayGoodbye(agreed.removed(), now));
        return effects;
    }

    private List<MembershipEffect> sayGoodbye(boolean removed, Moment now) {
        var patience = awaitPeers(now);
        if (unaware.isEmpty()) {
            return leave();
        }
        var goodbye = FailureRecord.unknown(me.self().id(), me.self().name()).leave(me.self().incarnation(), removed);
        me.learn(goodbye);
        if (formsRecord()) {
            me.hasNews();
        }
        return List.of(new Multicast(new CmanMessage.Leaving(goodbye)), patience);
    }

    private MembershipEffect awaitPeers(Moment now) {
        unaware.addAll(ordering.peers());
        unaware.remove(me.self().peer());
        return new WakeAt(now.plus(PATIENCE), new MembershipEvent.LeaveOverdue());
    }

    /** A peer knows that this node leaves. */
    List<MembershipEffect> heardBy(Peer peer, long incarnation, Moment now) {
        if (incarnation != me.self().incarnation() || !going) {
            return List.of();
        }
        unaware.remove(peer);
        return leaveWhenKnown(now);
    }

    /** Another node leaves. */
    List<MembershipEffect> hear(Peer from, FailureRecord goodbye) {
        if (from.equals(me.self().peer())) {
            return List.of();
        }
        me.learn(goodbye);
        return formsRecord() && ordering.isMember(from) ? List.of()
                : List.of(new SendTo(from, new CmanMessage.LeaveHeard(goodbye.left())));
    }

    private boolean formsRecord() {
        return me.epoch().quorate();
    }

    /** Lets the members go whose goodbye this epoch has taken in. */
    List<MembershipEffect> epochInstalled(Agreement agreement, Moment now) {
        var effects = new ArrayList<MembershipEffect>();
        agreement.nodes().stream().filter(node -> !node.peer().equals(me.self().peer()) && node.saidGoodbye())
                .forEach(node -> effects.add(new SendTo(node.peer(), new CmanMessage.LeaveHeard(node.incarnation()))));
        unaware.removeIf(peer -> !formsRecord() || !ordering.isMember(peer));
        if (going) {
            effects.addAll(leaveWhenKnown(now));
        }
        return effects;
    }

    List<MembershipEffect> leaveOverdue(Moment now) {
        unaware.clear();
        return leaveWhenKnown(now);
    }

    /** Turns the leave into one with {@code remove}. */
    List<MembershipEffect> stayOverdue(Moment now) {
        return staying ? sayGoodbye(true, now) : List.of();
    }

    private List<MembershipEffect> leaveWhenKnown(Moment now) {
        if (gone || !unaware.isEmpty()) {
            return List.of();
        }
        var needing = needing();
        boolean stayed = staying;
        staying = !needing.isEmpty();
        if (staying == stayed) {
            return staying ? List.of() : leave();
        }
        // The others may not have installed yet what sets this node free.
        return stayed ? List.of(awaitPeers(now)) : List.of(
                new MembershipEffect.Warn(ShortList.ofNodes(needing) + " would lose quorum: this node stays"
                        + " for up to " + STAY.toSeconds() + " s, and then takes its votes along"),
                new WakeAt(now.plus(STAY), new MembershipEvent.StayOverdue()));
    }

    /** The members that risk a reset, or a takeover, if all go now who have said goodbye. */
    private List<String> needing() {
        var nodes = me.agreement().filter(_ -> me.hasRecord()).map(Agreement::nodes).orElse(List.of());
        var rest = nodes.stream().filter(node -> !me.knowledge().knowsCleanLeave(node.start())).toList();
        var names = rest.stream().map(NodeReport::name).toList();
        boolean withDisk = rest.stream().anyMatch(node -> node.deviceVotes() > 0);
        // If the present record could not do without these votes, no later one will.
        boolean offered = nodes.stream().anyMatch(node -> node.peer().equals(me.self().peer()) && node.standings()
                .stream().anyMatch(own -> own.name().equals(node.name()) && own.removed() && node.saidGoodbye()));
        var history = me.voting().history();
        if (offered || history.all().allMatch(record -> record.votes().isMajority(names, withDisk))) {
            return List.of();
        }
        boolean freedSoon = history.pending().stream().anyMatch(record -> record.votes().isMajority(names, withDisk));
        return rest.stream().filter(node -> freedSoon || node.risksReset()).map(node -> node.name().name()).toList();
    }

    private List<MembershipEffect> leave() {
        gone = true;
        return List.of(new LeaveNow("leaving the cluster"));
    }
}
