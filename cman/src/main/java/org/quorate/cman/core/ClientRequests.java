package org.quorate.cman.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.Complaint;
import org.quorate.cman.core.message.ConfiguredNode;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEffect.Multicast;
import org.quorate.cman.core.state.MembershipEffect.Refuse;
import org.quorate.cman.core.state.MembershipEffect.Reply;
import org.quorate.cman.core.state.MembershipEffect.TellClient;
import org.quorate.cman.core.state.MembershipEvent.ClientAsked;
import org.quorate.cman.core.watchdog.WatchdogGuard;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Departure;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.FencingBegun;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.UnheardNode;
import org.quorate.protocol.cman.Victim;
import org.quorate.time.Moment;
import org.quorate.wire.Refused;

/** The handler of local programs' requests, except those to leave and those about votes. */
final class ClientRequests {
    private final LocalMember me;
    private final Ordering ordering;
    private final GatheredComplaints complaints;
    private final WatchdogGuard watchdog;
    private final GatheredNews news;
    /** Connected clients that get events, and whether each may veto this node's leaving. */
    private final TreeMap<Long, Boolean> subscribers = new TreeMap<>();

    ClientRequests(LocalMember me, Ordering ordering, GatheredComplaints complaints, WatchdogGuard watchdog,
            GatheredNews news) {
        this.me = me;
        this.ordering = ordering;
        this.complaints = complaints;
        this.watchdog = watchdog;
        this.news = news;
    }

    /** Those that have a say before this node leaves. */
    List<Long> withSay() {
        return subscribers.entrySet().stream().filter(e -> e.getValue()).map(e -> e.getKey()).toList();
    }

    int subscribers() {
        return subscribers.size();
    }

    void gone(long client) {
        subscribers.remove(client);
    }

    List<MembershipEffect> subscribe(ClientAsked asked, boolean hasSay) {
        subscribers.put(asked.client(), hasSay);
        var effects = new ArrayList<MembershipEffect>(List.of(done(asked)));
        if (me.epoch().number() > 0) {
            effects.add(new TellClient(asked.client(), new CmanEvent.EpochInstalled(asFirst(me.epoch()))));
        }
        return effects;
    }

    private static Epoch asFirst(Epoch epoch) {
        return new Epoch(epoch.number(), epoch.members(), epoch.quorate(), epoch.quorum(), epoch.votes(),
                epoch.members().stream().map(Member::id).toList(), List.<Departure>of(), epoch.victims(), epoch.met(),
                epoch.takeover(), epoch.release());
    }

    List<MembershipEffect> joinGroup(ClientAsked asked, String group, boolean stateful, Moment now) {
        if (me.groups().closed()) {
            return refuse(asked, "ESHUTDOWN", "this node is leaving the cluster");
        }
        if (!me.groups().join(asked.client(), group, stateful)) {
            return refuse(asked, "EBUSY", "another program of this node is in group " + group + " already");
        }
        var effects = new ArrayList<>(news.add(now));
        effects.addAll(stateful ? withMark(asked) : List.of(done(asked)));
        return effects;
    }

    List<MembershipEffect> leaveGroup(ClientAsked asked, String group) {
        if (!me.groups().leave(asked.client(), group)) {
            return refuse(asked, "EINVAL", "not in group " + group);
        }
        me.hasNews();
        var effects = new ArrayList<>(me.markState());
        effects.add(done(asked));
        return effects;
    }

    List<MembershipEffect> holdState(ClientAsked asked, CmanRequest.HoldState hold) {
        var group = hold.group();
        if (hold.held() && me.groups().closed()) {
            return refuse(asked, "ESHUTDOWN", "this node is leaving the cluster and cannot take new locks");
        }
        if (!me.groups().hold(asked.client(), group, hold.held(), hold.dormant())) {
            return refuse(asked, "EINVAL", "not in group " + group);
        }
        return withMark(asked);
    }

    private List<MembershipEffect> withMark(ClientAsked asked) {
        // Marked before it is answered: whoever holds state may do so once the mark is there.
        watchdog.answerWhenSafe(done(asked));
        return me.markState();
    }

    List<MembershipEffect> send(ClientAsked asked, CmanRequest.Send send, Moment now) {
        if (send.group().equals(Keepers.GROUP) && me.groups().isOwner(asked.client(), Keepers.OWNER)) {
            Keepers.read(send.payload()).filter(_ -> send.epoch() == me.epoch().number()).ifPresent(this::askFor);
            return List.of(done(asked));
        }
        if (send.group().equals(FencingBegun.GROUP)) {
            me.voting().fencingBegun(send.epoch(), now);
            return List.of(done(asked));
        }
        if (send.group().equals(UnheardNode.GROUP)) {
            UnheardNode.read(send.payload()).ifPresent(unheard -> me.voting().unheard(unheard.node()));
            return List.of(done(asked));
        }
        if (!me.groups().isOwner(asked.client(), send.group())) {
            return refuse(asked, "EINVAL", "not in group " + send.group());
        }
        return send.epoch() == me.epoch().number()
                ? List.of(ordering.send(me.self().id(), send.group(), send.to(), send.payload()), done(asked))
                : List.of(done(asked));
    }

    /** An epoch without a record, as in a takeover, would only be followed by another such epoch. */
    private void askFor(Keepers keepers) {
        if (me.hasRecord()) {
            me.voting().askFor(keepers);
            me.hasNews();
        }
    }

    List<MembershipEffect> reportFenced(ClientAsked asked, CmanRequest.ReportFenced report, Moment now) {
        if (nameOf(report.node()).isEmpty()) {
            return refuse(asked, "ENOENT", "node " + report.node() + " is unknown");
        }
        // Rule 6: this is news for the next record, and settles nothing before that has formed.
        if (me.voting().fenced(report, me.self().id(), asked.wallMillis(), now)) {
            me.hasNews();
        }
        return List.of(done(asked));
    }

    /**
     * An administrator's order is carried out; what a program says for a reason is judged by all members.
     *
     * @param outdated whether the next epoch is overdue. Daemons then miss peers that have left or are in another epoch
     */
    List<MembershipEffect> kill(ClientAsked asked, String node, String why, boolean outdated, Moment now) {
        var id = idOf(node);
        if (id.isEmpty()) {
            return refuse(asked, "ENOENT", "node " + node + " is unknown");
        }
        if (!me.epoch().has(id.get())) {
            return refuse(asked, "EINVAL", "node " + node + " is not a member");
        }
        if (outdated && !me.groups().of(asked.client()).isEmpty() && !id.get().equals(me.self().id())) {
            return List.of(done(asked), new MembershipEffect.Warn("not removing " + node + " as a daemon asks: the"
                    + " epoch is out of date, because a disk is slow to store the next voting record"));
        }
        if (why.isEmpty()) {
            // Only an administrator's order goes without a reason: the node does not rejoin by itself after that.
            var reason = me.groups().of(asked.client()).stream().findFirst()
                    .map(group -> "its " + group + " daemon asked for it").orElse(why);
            return List.of(done(asked), new Multicast(new CmanMessage.Kill(id.get(), me.self().id(), reason)));
        }
        var effects = new ArrayList<>(List.of(done(asked)));
        effects.addAll(complaints.add(
                new Complaint(ordering.peerOf(id.get()).orElseThrow(), me.self().name() + " says: " + why), now));
        return effects;
    }

    List<MembershipEffect> activate(ClientAsked asked, int version) {
        int running = me.settings().version();
        if (version != 0 && version < running) {
            return refuse(asked, "EINVAL", "version " + version + " is older than " + running + ", which is in use");
        }
        int wanted = version == 0 ? running : version;
        return me.epoch().number() == 0
                ? List.of(done(asked))
                : List.of(new Multicast(new CmanMessage.Activate(wanted)), done(asked));
    }

    /** The number of a member or configured node; empty where the name is neither. */
    Optional<NodeId> idOf(String name) {
        return me.epoch().members().stream()
                .filter(m -> m.name().name().equals(name))
                .map(Member::id)
                .findFirst()
                .or(() -> me.settings().nodes().stream()
                        .filter(n -> n.name().name().equals(name))
                        .map(ConfiguredNode::id)
                        .findFirst());
    }

    private Optional<NodeName> nameOf(NodeId id) {
        // A newer cluster.conf may have given the number of a victim to somebody else.
        return me.victims().stream().filter(victim -> victim.id().equals(id)).map(Victim::name).findFirst()
                .or(() -> me.epoch().member(id).map(Member::name))
                .or(() -> me.settings().nodes().stream()
                        .filter(n -> n.id().equals(id))
                        .map(ConfiguredNode::name)
                        .findFirst());
    }

    static MembershipEffect done(ClientAsked asked) {
        return new Reply(asked.client(), asked.request(), new CmanReply.Done());
    }

    static List<MembershipEffect> refuse(ClientAsked asked, String code, String what) {
        return List.of(new Refuse(asked.client(), asked.request(), new Refused(code, what)));
    }
}
