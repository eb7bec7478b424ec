package org.quorate.cman.core.decision;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cman.core.message.Fencing;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.quorum.Survivors;
import org.quorate.cman.core.voting.VotingRecord;

/** Rule 7: the nodes with state that may go on together when partitions meet. */
final class ReturningNodes {
    private static final Comparator<List<NodeReport>> STRENGTH = Comparator.<List<NodeReport>>comparingInt(List::size)
            .thenComparingInt(side -> side.stream().mapToInt(node -> node.voting().services()).sum());

    private ReturningNodes() {}

    /**
     * Locks are granted anew only after a record has formed without their holder. So the members of the newest record
     * still hold compatible locks, however long they were apart, and every other node with state must exit.
     */
    static Survivors of(List<NodeReport> nodes) {
        var newest = nodes.stream().flatMap(node -> node.voting().history().formed().stream()).distinct()
                .filter(record -> nodes.stream().anyMatch(node -> node.isMemberOf(record)))
                .max(Comparator.comparingLong(VotingRecord::number));
        var current = nodes.stream().filter(node -> newest.map(node::isMemberOf).orElse(true)).toList();
        var stateful = unfenced(current, nodes).stream().filter(NodeReport::stateful).toList();
        var kept = strongest(unthreatened(stateful, nodes));
        var bySurvival = nodes.stream().collect(Collectors.partitioningBy(node ->
                !node.stateful() || kept.stream().anyMatch(one -> one.id().equals(node.id()))));
        var survivors = bySurvival.get(true);
        return new Survivors(survivors, bySurvival.get(false), (kept.isEmpty() ? survivors : kept).getFirst());
    }

    /** A node that is fenced and still runs has lost its storage. If that has happened to all, one must go on. */
    private static List<NodeReport> unfenced(List<NodeReport> current, List<NodeReport> nodes) {
        var fenced = nodes.stream().map(NodeReport::voting).flatMap(voting -> Stream.concat(
                voting.fencings().stream().map(Fencing::holder),
                voting.takeover().victims().stream().filter(_ -> voting.hasCutRival()))).toList();
        var rest = current.stream()
                .filter(node -> fenced.stream().noneMatch(one -> one.is(node.name(), node.incarnation()))).toList();
        return rest.isEmpty() ? current : rest;
    }

    /**
     * A node whose rival has begun to fence it may lose its power at any moment, and may run only because that fencing
     * has resumed it. If both have begun, the earlier one goes on. All nodes must know this rule, or both could exit.
     */
    private static List<NodeReport> unthreatened(List<NodeReport> stateful, List<NodeReport> nodes) {
        if (!nodes.stream().allMatch(node -> node.voting().heedsFencing())) {
            return stateful;
        }
        return stateful.stream().filter(node -> stateful.stream().noneMatch(rival ->
                rival.voting().raceMillis() > node.voting().raceMillis() && tookOverWithout(rival, node))).toList();
    }

    /** During a takeover the members manage services as if the absent nodes were gone, so they cannot merge. */
    private static List<NodeReport> strongest(List<NodeReport> nodes) {
        if (nodes.stream().allMatch(node -> node.voting().tookOverWith().isEmpty())) {
            return nodes;
        }
        return Collections.max(nodes.stream().map(one -> nodes.stream()
                .filter(other -> !tookOverWithout(one, other) && !tookOverWithout(other, one)).toList()).toList(),
                STRENGTH);
    }

    private static boolean tookOverWithout(NodeReport one, NodeReport other) {
        var with = one.voting().tookOverWith();
        boolean rejoined = other.voting().recordedIn() > one.last();
        return !with.isEmpty() && !with.contains(other.name()) && !rejoined;
    }
}
