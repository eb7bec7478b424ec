package org.quorate.cman.core;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.api.cman.CmanEvent;
import org.quorate.api.cman.CmanReply;
import org.quorate.api.cman.CmanRequest;
import org.quorate.api.cman.Departure;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.Member;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.NodeName;
import org.quorate.api.cman.Victim;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.Complaint;
import org.quorate.cman.core.message.FailureRecord;
import org.quorate.cman.core.message.VoteChange;
import org.quorate.cman.core.quorum.Agreement;
import org.quorate.cman.core.quorum.Quorum;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEffect.Multicast;
import org.quorate.cman.core.state.MembershipEffect.Refuse;
import org.quorate.cman.core.state.MembershipEffect.Reply;
import org.quorate.cman.core.state.MembershipEffect.TellClient;
import org.quorate.cman.core.state.MembershipEvent.ClientAsked;
import org.quorate.time.Moment;
import org.quorate.wire.Refused;

/** The handler of local programs' requests, except those to leave. */
final class ClientRequests {
    static final int MOST_VOTES = 255;

    private final LocalMember me;
    private final Ordering ordering;
    private final GatheredComplaints complaints;
    /** Connected clients that get events, and whether each may veto this node's leaving. */
    private final TreeMap<Long, Boolean> subscribers = new TreeMap<>();
    /** Changes of votes that somebody waits for, with who waits. */
    private final LinkedHashMap<VoteChange, ClientAsked> awaited = new LinkedHashMap<>();

    ClientRequests(LocalMember me, Ordering ordering, GatheredComplaints complaints) {
        this.me = me;
        this.ordering = ordering;
        this.complaints = complaints;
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
        awaited.values().removeIf(asked -> asked.client() == client);
    }

    /** Answers those whose changes are in force now; others came too late for this epoch and are asked for anew. */
    List<MembershipEffect> epochInstalled(Agreement agreement) {
        var inForce = agreement.votes().changes();
        var waiting = new LinkedHashMap<>(awaited);
        awaited.clear();
        var effects = new ArrayList<MembershipEffect>();
        waiting.forEach((change, asked) -> {
            if (inForce.contains(change)) {
                effects.add(done(asked));
            } else if (agreement.votes().lost() && !agreement.quorate()) {
                // What was said before that loss was known must not make up for it.
                effects.addAll(refuse(asked, "LOST", "more members failed during the command, and the rest are not"
                        + " quorate; check 'cman_tool nodes' and repeat the command if it still applies"));
            } else if (asked.what() instanceof CmanRequest.SetVotes(var node, var votes)) {
                effects.addAll(setVotes(asked, node, votes));
            } else if (asked.what() instanceof CmanRequest.SetExpectedVotes(var expected)) {
                effects.addAll(setExpected(asked, expected));
            }
        });
        return effects;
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
                epoch.members().stream().map(Member::id).toList(), List.<Departure>of(), epoch.victims(), epoch.met());
    }

    List<MembershipEffect> joinGroup(ClientAsked asked, String group, boolean stateful) {
        if (me.groups().closed()) {
            return refuse(asked, "ESHUTDOWN", "this node is leaving the cluster");
        }
        if (!me.groups().join(asked.client(), group, stateful)) {
            return refuse(asked, "EBUSY", "another program of this node is in group " + group + " already");
        }
        me.hasNews();
        return withMark(asked);
    }

    List<MembershipEffect> leaveGroup(ClientAsked asked, String group) {
        if (!me.groups().leave(asked.client(), group)) {
            return refuse(asked, "EINVAL", "not in group " + group);
        }
        me.hasNews();
        return withMark(asked);
    }

    List<MembershipEffect> holdState(ClientAsked asked, String group, boolean held) {
        if (held && me.groups().closed()) {
            return refuse(asked, "ESHUTDOWN", "this node is leaving the cluster and cannot take new locks");
        }
        if (!me.groups().hold(asked.client(), group, held)) {
            return refuse(asked, "EINVAL", "not in group " + group);
        }
        return withMark(asked);
    }

    private List<MembershipEffect> withMark(ClientAsked asked) {
        // Marked before it is answered: whoever holds state may do so once the mark is there.
        var effects = new ArrayList<>(me.markState());
        effects.add(done(asked));
        return effects;
    }

    List<MembershipEffect> send(ClientAsked asked, CmanRequest.Send send) {
        if (!me.groups().isOwner(asked.client(), send.group())) {
            return refuse(asked, "EINVAL", "not in group " + send.group());
        }
        return send.epoch() == me.epoch().number()
                ? List.of(ordering.send(me.self().id(), send.group(), send.to(), send.payload()), done(asked))
                : List.of(done(asked));
    }

    List<MembershipEffect> reportFenced(ClientAsked asked, CmanRequest.ReportFenced report) {
        var name = nameOf(report.node());
        if (name.isEmpty()) {
            return refuse(asked, "ENOENT", "node " + report.node() + " is unknown");
        }
        // Only what is known here to have happened: another partition may have counted fewer epochs, and lost the
        // node again in one of a number that has come and gone here.
        long through =
                Math.min(report.through(), me.knowledge().of(name.get()).map(FailureRecord::failedAt).orElse(0L));
        var standing = FailureRecord.unknown(report.node(), name.get())
                .settle(through, report.how(), me.self().id().number(), asked.wallMillis());
        // Known here at once: should the epoch end before the others hear it, the next exchange tells them.
        var effects = new ArrayList<>(me.learn(standing));
        if (me.epoch().number() > 0) {
            effects.add(new Multicast(new CmanMessage.Settled(ordering.epoch(), standing)));
        }
        effects.add(done(asked));
        return effects;
    }

    /** An administrator's order is carried out; what a program says for a reason is judged by all members. */
    List<MembershipEffect> kill(ClientAsked asked, String node, String why, Moment now) {
        var id = idOf(node);
        if (id.isEmpty()) {
            return refuse(asked, "ENOENT", "node " + node + " is unknown");
        }
        if (!me.epoch().has(id.get())) {
            return refuse(asked, "EINVAL", "node " + node + " is not a member");
        }
        if (why.isEmpty() || !me.allKnowTheRules()) {
            // Only an administrator's order goes without a reason: the node does not rejoin by itself after that.
            var reason = me.groups().of(asked.client()).stream().filter(_ -> why.isEmpty()).findFirst()
                    .map(group -> "its " + group + " daemon asked for it").orElse(why);
            return List.of(done(asked), new Multicast(new CmanMessage.Kill(id.get(), me.self().id(), reason)));
        }
        var effects = new ArrayList<>(List.of(done(asked)));
        effects.addAll(complaints.add(
                new Complaint(ordering.peerOf(id.get()).orElseThrow(), me.self().name() + " says: " + why), now));
        return effects;
    }

    List<MembershipEffect> setExpected(ClientAsked asked, int wanted) {
        if (me.epoch().number() == 0) {
            return refuse(asked, "ENOENT", "this node is not a member yet");
        }
        var quorum = Quorum.of(wanted, me.epoch().votes(), 0, me.settings().twoNode(), me.epoch().members().size());
        if (wanted < 1 || !quorum.sane()) {
            return refuse(asked, "EINVAL", "expecting " + wanted + " votes makes the quorum " + quorum.needed()
                    + ", but " + quorum.present() + " are present");
        }
        long epoch = me.epoch().number();
        awaited.put(VoteChange.expected(epoch, me.self().id(), wanted), asked);
        return List.of(new Multicast(new CmanMessage.ExpectedChanged(epoch, me.self().id(), wanted)));
    }

    List<MembershipEffect> setVotes(ClientAsked asked, String node, int wanted) {
        var id = node.isEmpty() ? Optional.of(me.self().id()) : idOf(node);
        if (id.isEmpty()) {
            return refuse(asked, "ENOENT", "node " + node + " is unknown");
        }
        var member = me.epoch().member(id.get());
        if (member.isEmpty()) {
            return refuse(asked, "ENOENT", "node " + node + " is not a member");
        }
        int present = me.epoch().votes() - member.get().votes() + wanted;
        int expected = me.expected() + wanted - member.get().votes();
        var quorum = Quorum.of(expected, present, 0, me.settings().twoNode(), me.epoch().members().size());
        if (wanted < 0 || wanted > MOST_VOTES || !quorum.sane()) {
            return refuse(asked, "EINVAL", wanted + " votes for that node make the quorum " + quorum.needed() + ", but "
                    + present + " would be present");
        }
        long epoch = me.epoch().number();
        awaited.put(VoteChange.votes(epoch, me.self().id(), id.get(), wanted), asked);
        return List.of(new Multicast(new CmanMessage.VotesChanged(epoch, me.self().id(), id.get(), wanted)));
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
                        .map(Settings.ConfiguredNode::id)
                        .findFirst());
    }

    private Optional<NodeName> nameOf(NodeId id) {
        // A newer cluster.conf may have given the number of a victim to somebody else.
        return me.knowledge().victim(id).map(Victim::name)
                .or(() -> me.epoch().member(id).map(Member::name))
                .or(() -> me.settings().nodes().stream()
                        .filter(n -> n.id().equals(id))
                        .map(Settings.ConfiguredNode::name)
                        .findFirst());
    }

    static MembershipEffect done(ClientAsked asked) {
        return new Reply(asked.client(), asked.request(), new CmanReply.Done());
    }

    static List<MembershipEffect> refuse(ClientAsked asked, String code, String what) {
        return List.of(new Refuse(asked.client(), asked.request(), new Refused(code, what)));
    }
}
