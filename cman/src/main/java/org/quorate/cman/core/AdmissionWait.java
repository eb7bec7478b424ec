package org.quorate.cman.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.cman.core.quorum.RejectedPeer;
import org.quorate.cman.core.quorum.RejectedPeer.Remedy;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEffect.Die;
import org.quorate.cman.core.state.MembershipEffect.ReadConfiguration;
import org.quorate.cman.core.state.MembershipEffect.WakeAt;
import org.quorate.cman.core.state.MembershipEffect.Warn;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.event.ClusterEvent.GaveUp.Ground;
import org.quorate.time.Moment;

/** The time-limited wait of a node that was not admitted. */
final class AdmissionWait {
    /** After which the cluster's configuration is asked for again. */
    private static final Duration AGAIN = Duration.ofSeconds(5);

    /** Why the last exchange did not admit this node; empty where it did. */
    private Optional<RejectedPeer> refusal = Optional.empty();
    /** When it was first refused for this; with {@code refusal}. */
    private Moment since = Moment.START;
    /** Whether an event is due that looks at it again; there is never more than one. */
    private boolean watched;

    Optional<RejectedPeer> refusal() {
        return refusal;
    }

    void admitted() {
        refusal = Optional.empty();
    }

    List<MembershipEffect> refused(RejectedPeer newRefusal, Moment now, Duration patience) {
        boolean known = refusal.filter(r -> r.why().equals(newRefusal.why())).isPresent();
        if (!known) {
            since = now;
        }
        refusal = Optional.of(newRefusal);
        boolean hopeless = newRefusal.remedy() == Remedy.NONE
                || newRefusal.remedy() == Remedy.UPDATE && !now.isBefore(since.plus(patience));
        if (hopeless) {
            return List.of(new Die(Ground.REFUSED, "this node is not admitted to the cluster: " + newRefusal.why(),
                    false));
        }
        var effects = new ArrayList<MembershipEffect>();
        if (!known) {
            effects.add(new Warn("this node is not admitted to the cluster yet: " + newRefusal.why()));
        }
        if (newRefusal.remedy() == Remedy.READING) {
            effects.add(new ReadConfiguration(newRefusal.version()));
        }
        if (!watched) {
            watched = true;
            effects.add(new WakeAt(now.plus(AGAIN), new MembershipEvent.AdmissionOverdue()));
        }
        return effects;
    }

    /** Looks at it again. */
    List<MembershipEffect> overdue(Moment now, Duration patience) {
        watched = false;
        return refusal.map(r -> refused(r, now, patience)).orElse(List.of());
    }
}
