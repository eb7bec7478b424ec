package org.quorate.cman.core;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.cli.ShortList;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.time.Moment;

/**
 * The wait for members that the view of a returning node has left out. A node that cannot reach all members draws those
 * that it does reach into a view of its own. That is no sign that the others have failed, so they keep the time that
 * their silence would have given them. Meanwhile the last epoch stays in force, and the views can merge again.
 */
final class StrayViewWait {
    private final LocalMember me;
    /** When each member of the present epoch was last heard; it has no other keys. */
    private final TreeMap<Peer, Moment> heard = new TreeMap<>();
    /** The end of the wait; present from the first postponed agreement until an epoch is installed. */
    private Optional<Moment> deadline = Optional.empty();

    StrayViewWait(LocalMember me) {
        this.me = me;
    }

    void heard(Peer from, Moment now) {
        heard.replace(from, now);
    }

    /** Whether the exchange has a node that is no member, and lacks a member that was heard lately. */
    boolean postpones(Agreement agreement, List<Peer> view, Moment now) {
        return me.hasRecord() && !heard.keySet().containsAll(view) && deadline.map(now::isBefore).orElse(true)
                && missing(agreement, view).anyMatch(node -> now.isBefore(failsAt(node)));
    }

    /** A member is not missing if it has left or started again. */
    private Stream<NodeReport> missing(Agreement agreement, List<Peer> view) {
        var knowledge = agreement.knowledge();
        return me.agreement().orElseThrow().nodes().stream()
                .filter(node -> !view.contains(node.peer()) && !knowledge.knowsCleanLeave(node.start()))
                .filter(node -> agreement.nodes().stream().noneMatch(one -> one.name().equals(node.name())));
    }

    private Moment failsAt(NodeReport member) {
        return heard.get(member.peer()).plus(me.settings().silence());
    }

    List<MembershipEffect> begin(Agreement agreement, List<Peer> view) {
        if (deadline.isPresent()) {
            return List.of();
        }
        deadline = missing(agreement, view).map(this::failsAt).max(Comparator.naturalOrder());
        var names = missing(agreement, view).map(node -> node.name().name()).toList();
        return List.of(new MembershipEffect.WakeAt(deadline.orElseThrow(), new MembershipEvent.StrayViewOverdue()),
                new MembershipEffect.Warn("a returning node has brought a view without " + ShortList.ofNodes(names)
                        + "; waiting for the members to meet again"));
    }

    /** At the deadline, asks for one more exchange. */
    List<MembershipEffect> overdue(Moment now) {
        deadline.filter(end -> !now.isBefore(end)).ifPresent(_ -> me.hasNews());
        return List.of();
    }

    void epochInstalled(Agreement agreement, Moment now) {
        deadline = Optional.empty();
        heard.clear();
        agreement.nodes().forEach(node -> heard.put(node.peer(), now));
    }
}
