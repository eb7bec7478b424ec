package org.quorate.cman.core;

import java.util.List;
import java.util.Optional;
import org.quorate.cli.ShortList;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.voting.Start;
import org.quorate.protocol.cman.NodeName;
import org.quorate.time.Moment;

/**
 * The wait for the remaining nodes after an outage that left no partition quorate. Links return one by one, and the
 * first majority would fence healthy nodes that are a moment late. So its quorate epoch is postponed.
 */
final class MergeWait {
    /** The wait, in token timeouts: a switch may take longer to open a port than a node takes to count as failed. */
    private static final int TIMEOUTS = 2;

    private final LocalMember me;
    /** The end of the wait; present from the first postponed agreement until an epoch is installed. */
    private Optional<Moment> deadline = Optional.empty();
    /** The most nodes that a postponed agreement had; 0 without {@link #deadline}. */
    private int returned;

    MergeWait(LocalMember me) {
        this.me = me;
    }

    /** Whether the agreement would restore quorum before all have returned. Each return extends the wait. */
    boolean postpones(Agreement agreement, Moment now) {
        return agreement.quorate() && agreement.nodes().stream().noneMatch(NodeReport::quorate)
                && isReunion(agreement) && !awaited(agreement).isEmpty()
                && (agreement.nodes().size() > returned || now.isBefore(deadline.orElseThrow()));
    }

    private static boolean isReunion(Agreement agreement) {
        return agreement.nodes().stream().filter(NodeReport::stateful).map(NodeReport::lastMembers).distinct()
                .count() > 1;
    }

    /** The members of the last formed record that would be fenced. */
    private static List<String> awaited(Agreement agreement) {
        if (agreement.record().isEmpty()) {
            return List.of();
        }
        return agreement.history().formed().stream().flatMap(record -> record.members().stream()).map(Start::name)
                .filter(name -> agreement.victims().stream().anyMatch(victim -> victim.name().equals(name)))
                .map(NodeName::name).distinct().toList();
    }

    List<MembershipEffect> begin(Agreement agreement, Moment now) {
        if (agreement.nodes().size() <= returned) {
            return List.of();
        }
        returned = agreement.nodes().size();
        var limit = me.settings().silence().multipliedBy(TIMEOUTS);
        deadline = Optional.of(now.plus(limit));
        return List.of(new MembershipEffect.WakeAt(deadline.get(), new MembershipEvent.MergeOverdue()),
                new MembershipEffect.Warn("enough nodes for quorum are back; waiting up to " + limit.toSeconds()
                        + " s for " + ShortList.ofNodes(awaited(agreement)) + ", which would be fenced"));
    }

    /** At the deadline, asks for one more exchange. */
    List<MembershipEffect> overdue(Moment now) {
        deadline.filter(end -> !now.isBefore(end)).ifPresent(_ -> me.hasNews());
        return List.of();
    }

    void epochInstalled() {
        deadline = Optional.empty();
        returned = 0;
    }
}
