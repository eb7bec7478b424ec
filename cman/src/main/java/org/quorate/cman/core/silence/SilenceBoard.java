package org.quorate.cman.core.silence;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.SilentDaemon;
import org.quorate.protocol.cman.WatchedDaemon;
import org.quorate.time.Moment;

/** The silent daemons of all members, as their cmands have announced them, and the log lines about each change. */
final class SilenceBoard {
    private final LocalMember me;
    /** The last findings of each member, this one included; none is empty. */
    private final SortedMap<Peer, Findings> findings = new TreeMap<>();

    private record Findings(List<SilentDaemon> daemons, Moment heard) {}

    SilenceBoard(LocalMember me) {
        this.me = me;
    }

    List<SilentDaemon> all() {
        return findings.values().stream().flatMap(one -> one.daemons().stream()).toList();
    }

    List<SilentDaemon> of(Peer member) {
        return findings.containsKey(member) ? findings.get(member).daemons() : List.of();
    }

    /** Replaces a member's findings, and returns the lines about what has changed. */
    List<MembershipEffect> post(Peer member, List<SilentDaemon> daemons, Moment now) {
        var before = of(member);
        findings.compute(member, (_, _) -> daemons.isEmpty() ? null : new Findings(daemons, now));
        var changed = daemons.stream().filter(one -> before.stream().noneMatch(old -> isSameStep(one, old)))
                .map(SilentDaemon::line);
        var ended = before.stream().filter(old -> daemons.stream().noneMatch(one -> isSame(one, old))
                        && me.epoch().names().contains(old.node()))
                .map(old -> old.daemon().program() + " on " + old.node() + " is no longer silent");
        return Stream.concat(changed, ended).<MembershipEffect>map(MembershipEffect.Warn::new).toList();
    }

    private static boolean isSame(SilentDaemon one, SilentDaemon other) {
        return one.node().equals(other.node()) && one.daemon() == other.daemon();
    }

    private static boolean isSameStep(SilentDaemon one, SilentDaemon other) {
        return isSame(one, other) && one.next() == other.next() && one.isDue(one.next()) == other.isDue(one.next());
    }

    /** Drops the findings of former members, and those that were not repeated: their end may have been lost. */
    void expire(Duration after, Moment now) {
        findings.entrySet().removeIf(one -> !one.getKey().equals(me.self().peer())
                && (member(one.getKey()).isEmpty() || one.getValue().heard().plus(after).isBefore(now)));
    }

    List<NodeReport> members() {
        return me.agreement().map(Agreement::nodes).orElse(List.of());
    }

    Optional<NodeReport> member(Peer peer) {
        return members().stream().filter(one -> one.peer().equals(peer)).findFirst();
    }

    /** The other members on which this daemon is silent. */
    List<NodeId> othersWithSilent(WatchedDaemon daemon) {
        var names = all().stream().filter(one -> one.daemon() == daemon).map(SilentDaemon::node).toList();
        return members().stream().filter(one -> names.contains(one.name()) && !one.id().equals(me.self().id()))
                .map(NodeReport::id).toList();
    }

    /** Whether quorum outlasts the loss of this node, and of all that may follow it: without those it gains nothing. */
    boolean keepsQuorumWithout(NodeName node) {
        var epoch = me.epoch();
        var endangered = all().stream().filter(SilentDaemon::endangersNode).map(SilentDaemon::node).toList();
        var lost = epoch.members().stream().filter(one -> one.name().equals(node) || endangered.contains(one.name()))
                .toList();
        return epoch.quorate() && lost.size() < epoch.members().size()
                && epoch.votes() - lost.stream().mapToInt(Member::votes).sum() >= epoch.quorum();
    }
}
