package org.quorate.cman.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.cman.core.message.CmanMessage.Info;
import org.quorate.cman.core.message.Complaint;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEffect.WakeAt;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.time.Moment;

/**
 * Complaints of local daemons about other members, held back so that those of all nodes are judged in one round. A node
 * that is alone in complaining of several members counts as deaf, and is removed instead of them.
 */
final class GatheredComplaints {
    /** How long the daemons of all nodes need to come to the same finding. */
    private static final Duration GATHERING = Duration.ofSeconds(1);

    /** The complaints that the other members have not been told yet. */
    private final List<Complaint> held = new ArrayList<>();
    /** When the first of {@link #held} came; meaningless while there is none. */
    private Moment since = Moment.START;

    List<MembershipEffect> add(Complaint complaint, Moment now) {
        held.add(complaint);
        if (held.size() > 1) {
            return List.of();
        }
        since = now;
        return List.of(new WakeAt(now.plus(GATHERING), new MembershipEvent.ComplaintsGathered()));
    }

    /** Tells the others, unless the timer is that of complaints which were told early. */
    List<MembershipEffect> overdue(Rounds rounds, Moment now) {
        if (held.isEmpty() || now.isBefore(since.plus(GATHERING))) {
            return List.of();
        }
        var effects = rounds.complain(List.copyOf(held), now);
        held.clear();
        return effects;
    }

    /**
     * Tells the others before this node answers a report, as a round is over long before the nodes' timers have all
     * expired. A report without complaints may have overtaken the one that began the round. A complaint of this node is
     * not answered with another, or two nodes would each go on without the other.
     */
    List<MembershipEffect> beforeAnswering(Info report, Peer self, Rounds rounds, Moment now) {
        boolean due = !report.complaints().isEmpty() || !now.isBefore(since.plus(GATHERING.dividedBy(2)));
        if (held.isEmpty() || !due || report.complaints().stream().anyMatch(one -> one.of().equals(self))) {
            return List.of();
        }
        var effects = rounds.complain(List.copyOf(held), now);
        if (!effects.isEmpty()) {
            held.clear();
        }
        return effects;
    }
}
