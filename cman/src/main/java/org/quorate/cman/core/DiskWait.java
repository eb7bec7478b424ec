package org.quorate.cman.core;

import java.util.List;
import java.util.Optional;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.time.Moment;

/**
 * The wait for the quorum disk before quorum is given up. cmand can notice a failure within milliseconds, the disk
 * needs seconds to replace its master, and an inquorate epoch in between would stop the survivors' services. So the
 * last epoch stays in force, as it does before a failure is noticed: it has no new victims, so nothing is taken over.
 */
final class DiskWait {
    private final LocalMember me;
    /** The end of the wait; present from the first postponed agreement until an epoch is installed. */
    private Optional<Moment> deadline = Optional.empty();
    /** The warning about missing votes that was logged last; empty while there is none. */
    private String warned = "";

    DiskWait(LocalMember me) {
        this.me = me;
    }

    /** Whether the agreement would end quorum although a member stands by for votes that would keep it. */
    boolean postpones(Agreement agreement, Moment now) {
        return me.epoch().quorate() && agreement.tally().needsDisk() && deadline.map(now::isBefore).orElse(true);
    }

    List<MembershipEffect> begin(Moment now) {
        if (deadline.isPresent()) {
            return List.of();
        }
        var limit = me.settings().disk().decision();
        deadline = Optional.of(now.plus(limit));
        return List.of(new MembershipEffect.WakeAt(deadline.get(), new MembershipEvent.DiskOverdue()),
                new MembershipEffect.Warn("waiting up to " + limit.toSeconds()
                        + " s for the quorum disk: the remaining members need its votes"));
    }

    /** At the deadline, asks for one more exchange, whose result is installed whatever it is. */
    List<MembershipEffect> overdue(Moment now) {
        deadline.filter(end -> !now.isBefore(end)).ifPresent(_ -> me.hasNews());
        return List.of();
    }

    List<MembershipEffect> epochInstalled() {
        deadline = Optional.empty();
        var before = warned;
        warned = StatusReports.diskWarning(me);
        return warned.isEmpty() || warned.equals(before) ? List.of() : List.of(new MembershipEffect.Warn(warned));
    }
}
