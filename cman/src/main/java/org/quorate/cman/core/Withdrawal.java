package org.quorate.cman.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.FailureRecord;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.event.ClusterEvent.GaveUp.Ground;
import org.quorate.time.Moment;

/**
 * The exit of a node that has met a release too old for it. The older nodes may have made it a member by then, and
 * would fence it if it just ended, so it says goodbye first. From then on it takes part in nothing.
 */
final class Withdrawal {
    private final LocalMember me;
    /** The peers that have not acknowledged the goodbye; empty unless {@link #reason} is present. */
    private final TreeSet<Peer> unaware = new TreeSet<>();
    /** Why this node withdraws; empty until it does, and never reset. */
    private Optional<String> reason = Optional.empty();

    Withdrawal(LocalMember me) {
        this.me = me;
    }

    boolean isUnderWay() {
        return reason.isPresent();
    }

    /** A node that may hold locks must not say goodbye: the others would give them away without fencing it. */
    List<MembershipEffect> begin(String why, List<Peer> peers, Moment now) {
        reason = Optional.of("this node cannot be a member: " + why);
        if (me.holdsState()) {
            return end();
        }
        unaware.addAll(peers);
        unaware.remove(me.self().peer());
        var goodbye = FailureRecord.unknown(me.self().id(), me.self().name()).leave(me.self().incarnation(), false);
        return List.of(new MembershipEffect.Multicast(new CmanMessage.Leaving(goodbye)),
                new MembershipEffect.WakeAt(now.plus(LeaveProcedure.PATIENCE), new MembershipEvent.LeaveOverdue()));
    }

    /** Takes every event after {@link #begin}. */
    List<MembershipEffect> on(MembershipEvent event) {
        if (event instanceof MembershipEvent.Received(var from, CmanMessage.Leaving(var goodbye))) {
            return List.of(new MembershipEffect.SendTo(from, new CmanMessage.LeaveHeard(goodbye.left())));
        }
        if (event instanceof MembershipEvent.Received(var from, CmanMessage.LeaveHeard _)) {
            unaware.remove(from);
        }
        return unaware.isEmpty() || event instanceof MembershipEvent.LeaveOverdue ? end() : List.of();
    }

    private List<MembershipEffect> end() {
        var effects = new ArrayList<MembershipEffect>();
        if (me.groups().stateful() && !me.holdsState()) {
            // An open lockspace without locks is no reason to demand a reboot before the next start.
            effects.add(new MembershipEffect.MarkState(false));
        }
        effects.add(new MembershipEffect.NoteRefusal(reason.orElseThrow()));
        effects.add(new MembershipEffect.Die(Ground.REFUSED, reason.orElseThrow(), false));
        return effects;
    }
}
