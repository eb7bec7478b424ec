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
import org.quorate.cman.core.quorum.RejectedPeer;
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
    /** The peers of the latest view. */
    private List<Peer> lastView = List.of();
    /** Whether a view since the present epoch has lost a member, and had a peer that is none and may have exited. */
    private boolean strayed;
    /** The end of the wait; present from the first postponed agreement until an epoch is installed. */
    private Optional<Moment> deadline = Optional.empty();

    StrayViewWait(LocalMember me) {
        this.me = me;
    }

    void viewInstalled(List<Peer> view) {
        strayed |= !heard.keySet().containsAll(view)
                && lastView.stream().anyMatch(peer -> heard.containsKey(peer) && !view.contains(peer));
        lastView = view;
    }

    void heard(Peer from, Moment now) {
        heard.replace(from, now);
    }

    /** Whether the exchange follows such a view, and lacks a member that was heard lately. */
    boolean postpones(Agreement agreement, Moment now) {
        return me.hasRecord() && strayed && deadline.map(now::isBefore).orElse(true)
                && missing(agreement).anyMatch(node -> now.isBefore(failsAt(node)));
    }

    /** A member is not missing if it has left or started again. */
    private Stream<NodeReport> missing(Agreement agreement) {
        var knowledge = agreement.knowledge();
        var present = Stream.concat(agreement.admission().admitted().stream(),
                agreement.admission().refused().values().stream().map(RejectedPeer::node))
                .map(NodeReport::name).toList();
        return me.agreement().orElseThrow().nodes().stream()
                .filter(node -> !lastView.contains(node.peer()) && !knowledge.knowsCleanLeave(node.start()))
                .filter(node -> !present.contains(node.name()));
    }

    private Moment failsAt(NodeReport member) {
        return heard.get(member.peer()).plus(me.settings().silence());
    }

    List<MembershipEffect> begin(Agreement agreement) {
        if (deadline.isPresent()) {
            return List.of();
        }
        deadline = missing(agreement).map(this::failsAt).max(Comparator.naturalOrder());
        var names = missing(agreement).map(node -> node.name().name()).toList();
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
        strayed = false;
        heard.clear();
        agreement.nodes().forEach(node -> heard.put(node.peer(), now));
    }
}
