package org.quorate.cman.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.decision.Decision;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.CmanMessage.Info;
import org.quorate.cman.core.message.Complaint;
import org.quorate.cman.core.message.EpochId;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.message.ViewId;
import org.quorate.cman.core.quorum.Admission;
import org.quorate.cman.core.quorum.RejectedPeer;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEffect.Die;
import org.quorate.cman.core.state.MembershipEffect.Multicast;
import org.quorate.cman.core.state.MembershipEffect.SendTo;
import org.quorate.cman.core.state.MembershipEffect.WakeAt;
import org.quorate.cman.core.state.MembershipEffect.Warn;
import org.quorate.cman.core.state.MembershipEvent.ExchangeOverdue;
import org.quorate.event.ClusterEvent.GaveUp.Ground;
import org.quorate.event.ClusterEvent.NodeSuspected;
import org.quorate.time.Moment;

/**
 * The exchanges of a view, round after round: each ends with an epoch, or with the knowledge that this node is out. A
 * member that says nothing is asked again, and in the end left out.
 */
final class Rounds {
    private final LocalMember me;
    private final Exchange exchange = new Exchange();
    private final Reminders reminders = new Reminders();
    private final AdmissionWait waiting;
    private final Withdrawal withdrawal;
    private final DiskLease disk;
    private final GatheredNews news;
    /** Warnings given before: a view that lasts is exchanged about more than once. */
    private final TreeMap<Peer, String> warned = new TreeMap<>();
    /** What the last complete exchange came to, until somebody takes it. */
    private Optional<Agreement> agreed = Optional.empty();

    Rounds(LocalMember me, AdmissionWait waiting, Withdrawal withdrawal, DiskLease disk, GatheredNews news) {
        this.me = me;
        this.waiting = waiting;
        this.withdrawal = withdrawal;
        this.disk = disk;
        this.news = news;
    }

    /** The agreement of an exchange that is complete, told once. */
    Optional<Agreement> agreed() {
        var once = agreed;
        agreed = Optional.empty();
        return once;
    }

    /** The epoch that such an agreement makes. */
    EpochId epochOf(Agreement agreement) {
        return new EpochId(agreement.number(), exchange.view(), exchange.round());
    }

    boolean completed() {
        return exchange.completed();
    }

    /** The peers of the view, less those without whom this one goes on. */
    List<Peer> counting() {
        return exchange.counting();
    }

    boolean isIn(ViewId view, int round) {
        return exchange.isIn(view, round);
    }

    List<MembershipEffect> enter(ViewId view, List<Peer> members, Moment now) {
        exchange.enter(view, members);
        return begin(Math.max(1, exchange.latestRound()), now);
    }

    /** Begins one more round, since this node has something new to say. */
    List<MembershipEffect> next(Moment now) {
        return begin(exchange.round() + 1, now);
    }

    private List<MembershipEffect> begin(int round, Moment now) {
        var effects = new ArrayList<MembershipEffect>();
        disk.update(exchange.counting(), now);
        news.told();
        effects.add(new Multicast(exchange.begin(round, me.self().peer(), me.report(now), now)));
        reminders.roundBegan(exchange.missing().size());
        effects.add(new WakeAt(now.plus(retry()), new ExchangeOverdue(exchange.view(), round)));
        effects.addAll(look(now));
        return effects;
    }

    private Duration retry() {
        return Reminders.interval(me.settings(), exchange.counting().size());
    }

    List<MembershipEffect> overdue(ViewId view, int round, Moment now) {
        if (!exchange.isIn(view, round) || exchange.completed()) {
            return List.of();
        }
        var again = new WakeAt(now.plus(retry()), new ExchangeOverdue(view, round));
        if (reminders.isCatchingUp(exchange.missing().size(), exchange.counting().size())) {
            exchange.countSilenceFrom(now);
            return List.of(again);
        }
        var limit = me.settings().silence();
        if (exchange.waitsForSilent(now, limit)) {
            var why = "its cmand has not answered for " + limit.toMillis() + " ms";
            var complaints = exchange.missing().stream().map(peer -> new Complaint(peer, why)).toList();
            var effects = complain(complaints, now);
            if (!effects.isEmpty()) {
                return effects;
            }
        }
        var effects = new ArrayList<MembershipEffect>();
        reminders.choose(exchange.missing(), me.self().peer())
                .forEach(peer -> effects.add(new SendTo(peer, new CmanMessage.AskInfo(view, round))));
        effects.add(again);
        return effects;
    }

    /**
     * Whether these may go on without the others. Those who may not would win nothing, and lose the others: views can
     * differ for a while, and a member that has another one seems to say nothing.
     */
    private boolean wouldBeQuorate(List<NodeReport> nodes, Moment now) {
        if (nodes.isEmpty()) {
            return false;
        }
        // The reports may be older than the record that they led to.
        var admission = Admission.of(nodes.stream().map(node ->
                node.peer().equals(me.self().peer()) ? me.describe(now) : node).toList());
        if (admission.admitted().stream().noneMatch(n -> n.peer().equals(me.self().peer()))) {
            return false;
        }
        var agreement = Decision.of(admission);
        // Only the disk's master reports its votes. They pass to a node that stands by once the master is gone.
        return agreement.quorate() || me.epoch().quorate() && agreement.tally().needsDisk();
    }

    List<MembershipEffect> hear(Peer from, Info info, Moment now) {
        exchange.hear(from, info);
        if (!info.complaints().isEmpty() && exchange.outvoted(me.self().peer()) != null) {
            return out(exchange.outvoted(me.self().peer()));
        }
        int latest = exchange.latestRound();
        return exchange.mine() != null && latest > exchange.round() ? begin(latest, now) : look(now);
    }

    List<MembershipEffect> tellAgain(Peer from, ViewId view, int round, Moment now) {
        if (!exchange.view().equals(view) || exchange.mine() == null) {
            return List.of();
        }
        if (round > exchange.round()) {
            return begin(round, now);
        }
        var effects = exchange.isDeaf(from, now, retry(), me.settings().silence())
                ? complain(List.of(new Complaint(from, "it does not receive the other members' messages")), now)
                : List.<MembershipEffect>of();
        return effects.isEmpty() ? List.of(new SendTo(from, exchange.mine())) : effects;
    }

    /** Wants to go on without these from now on; the others decide with this one whether that is so. */
    List<MembershipEffect> complain(List<Complaint> complaints, Moment now) {
        if (exchange.mine() == null || isOutsider() || !wouldBeQuorate(exchange.heardBut(complaints), now)) {
            return List.of();
        }
        boolean any = false;
        for (var complaint : complaints) {
            any |= exchange.complain(complaint.of(), complaint.why());
        }
        return any ? next(now) : List.of();
    }

    /**
     * Whether a peer is quorate without this node. Its members then decide who goes: if this node complained too, they
     * might remove one of their own, whom only this node cannot hear.
     */
    private boolean isOutsider() {
        return exchange.heardBut(List.of()).stream().anyMatch(node -> node.quorate()
                && node.lastMembers().stream().noneMatch(member -> member.name().equals(me.self().name()))
                && (!me.epoch().quorate() || node.last() > me.epoch().number()));
    }

    /**
     * What was said of this node is wrong as soon as it holds state, until the epoch is installed.
     *
     * @param storing whether the exchange is complete, and its record is being stored
     */
    List<MembershipEffect> followState(boolean storing, Moment now) {
        boolean wrong = exchange.mine() != null && (storing || !exchange.completed())
                && me.holdsState() && !exchange.mine().node().stateful();
        return wrong ? next(now) : List.of();
    }

    /** Begins another round if this node has reported votes of the quorum disk that no longer hold. */
    List<MembershipEffect> followDisk(Moment now) {
        if (!disk.update(exchange.counting(), now) || exchange.mine() == null) {
            return List.of();
        }
        agreed = Optional.empty();
        return next(now);
    }

    private List<MembershipEffect> look(Moment now) {
        if (exchange.completesNow()) {
            return judge(Admission.of(exchange.nodes()), now);
        }
        if (!exchange.changesItsMind()) {
            return List.of();
        }
        var against = exchange.against(me.self().peer());
        return against == null ? next(now) : out(against);
    }

    private static List<MembershipEffect> out(Complaint against) {
        return List.of(new Die(Ground.REMOVED, "this node was removed from the cluster: " + against.why()));
    }

    private List<MembershipEffect> judge(Admission admission, Moment now) {
        var refusal = admission.refused().get(me.self().peer());
        if (refusal != null) {
            return refusal.remedy() == RejectedPeer.Remedy.WITHDRAWAL
                    ? withdrawal.begin(refusal.why(), exchange.counting(), now)
                    : waiting.refused(refusal, now, me.settings().silence());
        }
        waiting.admitted();
        var agreement = Decision.of(admission);
        var survivors = agreement.survivors();
        var exiting = survivors.mustDie().stream().filter(n -> n.peer().equals(me.self().peer())).findFirst();
        if (exiting.isPresent()) {
            var die = new Die(Ground.REMOVED, "killed by node " + survivors.judge().id()
                    + " because it has rejoined the cluster with existing state");
            return survivors.knowFenced(exiting.get()) ? List.of(new MembershipEffect.ResetNode(), die) : List.of(die);
        }
        agreed = Optional.of(agreement);
        return warnings(agreement);
    }

    private List<MembershipEffect> warnings(Agreement agreement) {
        var effects = new ArrayList<MembershipEffect>();
        exchange.without().forEach(complaint -> {
            var known = me.lastHeard(complaint.of());
            var name = known.map(n -> n.name().name()).orElse("a node at " + complaint.of());
            warn(effects, complaint.of(), new Warn("removing " + name + " from the cluster: " + complaint.why(),
                    known.map(_ -> new NodeSuspected(name, NodeSuspected.Sign.COMPLAINT, 0, complaint.why()))));
        });
        agreement.admission().refused().forEach((peer, refusal) -> {
            warn(effects, peer, new Warn(refusal.line()));
            if (refusal.remedy() == RejectedPeer.Remedy.UPGRADE) {
                effects.add(new SendTo(peer, new CmanMessage.Kill(refusal.node().id(), me.self().id(), refusal.why())));
            }
        });
        agreement.survivors().mustDie().forEach(node -> warn(effects, node.peer(),
                new Warn(node.name() + " must exit: it has rejoined the cluster with existing state")));
        return effects;
    }

    private void warn(List<MembershipEffect> effects, Peer peer, Warn warning) {
        if (!warning.line().equals(warned.put(peer, warning.line()))) {
            effects.add(warning);
        }
    }
}
