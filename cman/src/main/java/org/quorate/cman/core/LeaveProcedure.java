package org.quorate.cman.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.quorate.api.cman.CmanEvent;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.FailureRecord;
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
import org.quorate.time.Moment;

/**
 * The clean leave of this node: its programs are asked, the others are told, and once they know it, it goes.
 * Quorate members first form a record in which it is no holder, as that may need its votes.
 */
final class LeaveProcedure {
    /** After which it goes even if not all have heard it; who has not takes it for failed, which is safe. */
    static final Duration PATIENCE = Duration.ofSeconds(2);

    private final LocalMember me;
    private final ClientRequests requests;
    private final Ordering ordering;
    private final ShutdownPoll shutdown = new ShutdownPoll();
    /** Peers that have not acknowledged the leave; empty unless {@link #going}. */
    private final TreeSet<Peer> unaware = new TreeSet<>();
    /** Whether the local programs agreed to a clean leave; never reset. */
    private boolean going;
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
        unaware.addAll(ordering.peers());
        unaware.remove(me.self().peer());
        if (unaware.isEmpty()) {
            effects.addAll(leaveWhenKnown());
            return effects;
        }
        var goodbye = FailureRecord.unknown(me.self().id(), me.self().name())
                .leave(me.self().incarnation(), agreed.removed());
        me.learn(goodbye);
        if (formsRecord()) {
            me.hasNews();
        }
        effects.add(new Multicast(new CmanMessage.Leaving(goodbye)));
        effects.add(new WakeAt(now.plus(PATIENCE), new MembershipEvent.LeaveOverdue()));
        return effects;
    }

    /** A peer knows that this node leaves. */
    List<MembershipEffect> heardBy(Peer peer, long incarnation) {
        if (incarnation != me.self().incarnation() || !going) {
            return List.of();
        }
        unaware.remove(peer);
        return leaveWhenKnown();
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
    List<MembershipEffect> epochInstalled(Agreement agreement) {
        var effects = new ArrayList<MembershipEffect>();
        agreement.nodes().stream().filter(node -> !node.peer().equals(me.self().peer()) && node.saidGoodbye())
                .forEach(node -> effects.add(new SendTo(node.peer(), new CmanMessage.LeaveHeard(node.incarnation()))));
        unaware.removeIf(peer -> !formsRecord() || !ordering.isMember(peer));
        if (going) {
            effects.addAll(leaveWhenKnown());
        }
        return effects;
    }

    List<MembershipEffect> leaveOverdue() {
        unaware.clear();
        return leaveWhenKnown();
    }

    private List<MembershipEffect> leaveWhenKnown() {
        if (gone || !unaware.isEmpty()) {
            return List.of();
        }
        gone = true;
        return List.of(new LeaveNow("leaving the cluster"));
    }
}
