package org.quorate.cman.core.quorum;

import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.quorum.RejectedPeer.Remedy;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

/**
 * Which peers of a view are nodes of this cluster. All that complete the exchange judge alike, so that one who is
 * refused finds it out itself.
 *
 * @param admitted in the order of their ids
 * @param refused  with the reason
 */
public record Admission(List<NodeReport> admitted, SortedMap<Peer, RejectedPeer> refused) {
    /** Those who have been in a quorate cluster first, then by the order in which they started. */
    private static final Comparator<NodeReport> SENIORITY = Comparator
            .comparing((NodeReport node) -> !node.formed())
            .thenComparing(node -> node.last() == 0)
            .thenComparingLong(NodeReport::incarnation)
            .thenComparing(NodeReport::peer);

    public static Admission of(List<NodeReport> all) {
        var bySeniority = all.stream().sorted(SENIORITY).toList();
        var cluster = bySeniority.getFirst().cluster();
        var release = new ReleaseRule(bySeniority.stream().filter(n -> n.cluster().equals(cluster)).toList());
        var ours = release.recent();
        int version = versionOf(ours);
        var victims = victims(ours);
        var left = left(ours);
        var taken = new TreeMap<NodeId, NodeReport>();
        var refused = new TreeMap<Peer, RejectedPeer>();
        for (var node : bySeniority) {
            var holder = taken.get(node.id());
            var victim = victims.get(node.id());
            if (!node.cluster().equals(cluster)) {
                refused.put(node.peer(), new RejectedPeer(node, Remedy.NONE, 0, "its cluster is " + node.cluster()
                        + ", not " + cluster + "; give one of the two another multicast address"));
            } else if (ReleaseRule.isTooOld(node)) {
                refused.put(node.peer(), ReleaseRule.refusalOf(node));
            } else if (!node.formed() && node.configVersion() != version) {
                refused.put(node.peer(), otherVersion(node, version));
            } else if (left.getOrDefault(node.name(), 0L) > node.incarnation()) {
                // Should it fail, it would be taken for the start that left, and nobody would cut it off.
                refused.put(node.peer(),
                        new RejectedPeer(node, Remedy.NONE, 0,
                        "its clock is behind the time of its previous start; set the clock and start it again"));
            } else if (holder != null) {
                refused.put(node.peer(), new RejectedPeer(node, Remedy.NONE, 0, "node id " + node.id()
                        + " is already used by " + holder.name() + " at " + String.join(" ", holder.addresses())
                        + "; give each node its own id"));
            } else if (victim != null && !victim.equals(node.name()) && !node.formed()) {
                refused.put(node.peer(),
                        new RejectedPeer(node, Remedy.FENCING, 0, "node id " + node.id() + " belonged to " + victim
                        + ", which has failed and is not fenced yet; fence it, or give this node another id"));
            } else {
                taken.put(node.id(), node);
            }
        }
        var admitted = List.copyOf(taken.values());
        var obstacle = release.obstacle(admitted);
        if (obstacle.isEmpty()) {
            return new Admission(admitted, refused);
        }
        ours.forEach(node -> refused.put(node.peer(), new RejectedPeer(node, Remedy.WITHDRAWAL, 0, obstacle.get())));
        return new Admission(List.of(), refused);
    }

    /** The nodes of this cluster that are refused for their release. */
    public Stream<NodeReport> tooOld() {
        return refused.values().stream().filter(one -> one.remedy() == Remedy.UPGRADE).map(RejectedPeer::node);
    }

    /** The number of the epoch that these nodes come to. */
    public long nextEpoch() {
        return admitted.stream().mapToLong(NodeReport::seen).max().orElse(0) + 1;
    }

    private static RejectedPeer otherVersion(NodeReport node, int version) {
        String differs = "its cluster.conf has version " + node.configVersion() + ", the cluster's has version "
                + version;
        return node.configVersion() < version
                ? new RejectedPeer(node, Remedy.READING, version, differs + ", which it must load first")
                : new RejectedPeer(node, Remedy.UPDATE, 0, differs + "; run 'ccs_tool update' on a member, or copy its "
                        + "cluster.conf");
    }

    /** By number, who is not here and may still hold what it held under that number. */
    private static SortedMap<NodeId, NodeName> victims(List<NodeReport> nodes) {
        var knowledge = new FailureRecords();
        nodes.forEach(node -> knowledge.merge(node.standings()));
        var victims = new TreeMap<NodeId, NodeName>();
        knowledge.victims().forEach(victim -> victims.put(victim.id(), victim.name()));
        for (var members : nodes.stream().map(NodeReport::lastMembers).distinct().toList()) {
            members.stream()
                    .filter(start -> !victims.containsKey(start.id()) && !knowledge.knowsCleanLeave(start)
                            && knowledge.of(start.name()).filter(s -> s.lost() >= start.incarnation()).isEmpty())
                    .forEach(start -> victims.put(start.id(), start.name()));
        }
        nodes.forEach(node -> victims.values().removeIf(node.name()::equals));
        return victims;
    }

    /** Of each node the last start that is known to have left cleanly. */
    private static SortedMap<NodeName, Long> left(List<NodeReport> nodes) {
        var left = new TreeMap<NodeName, Long>();
        nodes.forEach(node -> node.standings().forEach(known -> left.merge(known.name(), known.left(), Math::max)));
        return left;
    }

    /**
     * What quorate members use; the newest, since that differs while an update goes on. Without them nobody can say
     * that a newer one was not in force.
     */
    private static int versionOf(List<NodeReport> nodes) {
        var deciding = nodes.stream().filter(NodeReport::quorate).toList();
        return (deciding.isEmpty() ? nodes : deciding).stream().mapToInt(NodeReport::configVersion).max().orElse(0);
    }
}
