package org.quorate.cman.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.cli.ShortList;
import org.quorate.cman.core.message.ConfiguredNode;
import org.quorate.cman.core.message.FailureRecord;
import org.quorate.cman.core.quorum.QuorumWait;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.voting.Start;
import org.quorate.cman.core.watchdog.WatchdogGuard;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.MemberState;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

/** The data for {@code cman_tool status} and {@code cman_tool nodes}. */
final class StatusReports {
    private static final int CMAN_PORT = 0;
    private static final int RGMANAGER_PORT = 177;
    private static final int QDISK_PORT = 178;

    private StatusReports() {}

    static CmanReply.Status status(LocalMember me, AdmissionWait waiting, boolean leaving, int subscribers,
            WatchdogGuard watchdog, List<String> resets) {
        var self = me.self();
        var flags = new ArrayList<String>();
        if (me.settings().twoNode()) {
            flags.add("2node");
        }
        if (leaving) {
            flags.add("Shutdown");
        }
        if (me.groups().stateful()) {
            flags.add("HaveState");
        }
        if (watchdog.isArmed()) {
            flags.add("Watchdog");
        }
        var waits = new ArrayList<>(resets);
        watchdog.describe().ifPresent(waits::add);
        waits.addFirst(waiting.refusal().map(r -> "admission: " + r.why()).orElseGet(() -> waitsFor(me)));
        waits.remove("");
        var ports = new ArrayList<>(List.of(CMAN_PORT));
        if (me.groups().ownerOf("rgmanager").isPresent()) {
            ports.add(RGMANAGER_PORT);
        }
        if (me.groups().ownerOf(CmanRequest.LeaseDevice.GROUP).isPresent()) {
            ports.add(QDISK_PORT);
        }
        String state = me.epoch().number() == 0 ? "Joining" : leaving ? "Leaving" : "Cluster-Member";
        return new CmanReply.Status(state, me.settings().version(), self.cluster(), self.clusterId(),
                me.epoch().number(), me.expected(), me.agreement().map(one -> one.tally().device()).orElse(-1),
                me.votes(), flags, subscribers + 1, ports,
                self.name().name(), self.id().number(), self.multicast(), self.addresses(),
                me.epoch(), String.join("; ", waits), diskWarning(me), true,
                me.agreement().stream().flatMap(one -> one.overrideFences().stream()).map(NodeName::name).toList());
    }

    /** What it means for a survivor that the configured quorum disk gives no votes here; empty while it does. */
    static String diskWarning(LocalMember me) {
        var epoch = me.epoch();
        if (me.settings().disk().votes() == 0 || epoch.number() == 0 || me.device().alive()) {
            return "";
        }
        int own = me.votes();
        return "the quorum disk gives this node no votes ("
                + (me.device().registered() ? "qdiskd.log says why" : "qdiskd is not running, or waits for the disk")
                + "): on its own it has " + votes(own) + " and needs " + epoch.quorum()
                + (own < epoch.quorum() ? ", so as the last survivor it runs no services" : "");
    }

    /** What is missing until the present epoch would be quorate, in words. */
    private static String waitsFor(LocalMember me) {
        var epoch = me.epoch();
        if (epoch.quorate()) {
            return "";
        }
        var absent = new ArrayList<String>();
        var nodes = me.settings().nodes().stream()
                .filter(n -> epoch.members().stream().noneMatch(m -> m.name().equals(n.name())))
                .map(n -> n.name() + " (" + votes(n.votes()) + ")").toList();
        if (!nodes.isEmpty()) {
            absent.add(ShortList.ofNodes(nodes));
        }
        if (me.device().registered() && !me.device().alive()) {
            absent.add("quorum device " + me.device().name());
        }
        String missing = switch (me.agreement().map(one -> one.tally().waits()).orElse(QuorumWait.NONE)) {
            case NONE -> votes(Math.max(1, epoch.quorum() - epoch.votes())) + " more";
            case ALL_NODES -> "all nodes to be here once (wait_for_all)";
            case ABSENT_NODES -> "the absent nodes to join or to be off, as they may be running the cluster";
        };
        var blank = me.agreement().stream()
                .flatMap(one -> one.nodes().stream().filter(node -> !node.voter().remembers()
                        && one.tally().members().get(node.id()) < node.voting().settings().own()))
                .map(node -> node.name().name()).toList();
        return missing + (absent.isEmpty() ? "" : "; absent: " + String.join(", ", absent))
                + (blank.isEmpty() ? "" : "; no voting record, so no vote: " + ShortList.ofNodes(blank));
    }

    private static String votes(int count) {
        return count + (count == 1 ? " vote" : " votes");
    }

    static CmanReply.Nodes nodes(LocalMember me) {
        // By name: a newer cluster.conf may give the number of a member or victim to another node.
        var ids = new TreeMap<NodeName, NodeId>();
        me.settings().nodes().forEach(n -> ids.put(n.name(), n.id()));
        me.victims().forEach(v -> ids.put(v.name(), v.id()));
        me.epoch().members().forEach(m -> ids.put(m.name(), m.id()));
        var rows = new ArrayList<CmanReply.Node>();
        if (me.device().registered()) {
            rows.add(new CmanReply.Node(0, me.device().name(),
                    (me.device().alive() ? MemberState.MEMBER : MemberState.DEAD).text(), 0,
                    Math.max(me.device().votes(), 0), 0, 0, List.of(), 0, "", false));
        }
        ids.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .forEach(e -> rows.add(node(me, e.getValue(), e.getKey())));
        return new CmanReply.Nodes(rows);
    }

    private static CmanReply.Node node(LocalMember me, NodeId id, NodeName name) {
        var member = me.epoch().members().stream().filter(m -> m.name().equals(name)).findFirst();
        var heard = me.lastHeard(name);
        var standing = me.knowledge().of(name).orElse(FailureRecord.unknown(id, name));
        int configuredVotes = me.settings().nodes().stream()
                .filter(n -> n.name().equals(name))
                .mapToInt(ConfiguredNode::votes)
                .findFirst()
                .orElse(0);
        boolean fenced = standing.fenced();
        return new CmanReply.Node(id.number(), name.name(), state(me, member),
                me.since(name),
                member.map(Member::votes).orElse(configuredVotes),
                member.isPresent() ? me.expected() : heard == null ? 0 : heard.expected(),
                member.map(Member::joinedAtMillis).orElse(0L),
                heard == null ? List.of() : heard.addresses(),
                fenced ? standing.atMillis() : 0,
                fenced ? standing.how() + " of node " + standing.by() : "",
                standing.victim());
    }

    private static String state(LocalMember me, Optional<Member> member) {
        return member.map(m -> me.knowledge().knowsCleanLeave(new Start(m.id(), m.name(), m.incarnation()))
                        ? MemberState.LEAVING : MemberState.MEMBER)
                .orElse(MemberState.DEAD).text();
    }
}
