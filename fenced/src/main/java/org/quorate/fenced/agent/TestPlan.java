package org.quorate.fenced.agent;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.fence.FenceMethod;
import org.quorate.fencing.ReservationKey;
import org.quorate.protocol.ccs.MemberProbes;
import org.quorate.protocol.cman.NodeId;

/**
 * Whose fence devices this node tests next. A node's devices are the duty of the three members that would fence it
 * first. Every other member tests those of one node an hour, in turn, and any that have failed for it.
 */
final class TestPlan {
    private static final int TESTERS = 3;

    private final int self;
    /** The other nodes of cluster.conf, in its order. */
    private List<NodeConfig> others = List.of();
    /** The ids of the fence domain's first members, as many as can have a duty. */
    private List<Integer> first = List.of();
    /** The nodes that the next round tests if they are a duty by then; each stays until its test is complete. */
    private final Set<String> due = new TreeSet<>();
    /** The same for those that it tests in any case. */
    private final Set<String> demanded = new TreeSet<>();
    /** For each node, the wall-clock time of its latest test with its present methods. */
    private final Map<String, Long> tested = new TreeMap<>();
    /** This node's place in cluster.conf, from 1. */
    private int place;
    /** The number of routine rounds so far. */
    private int turns;

    TestPlan(int self) {
        this.self = self;
    }

    /** Follows cluster.conf. A node is due if its methods have changed, or if it has none and needs a warning. */
    synchronized void use(ClusterConfig config) {
        var all = ReservationKey.complete(config);
        var before = others.stream().collect(Collectors.toMap(NodeConfig::name, NodeConfig::methods));
        others = all.stream().filter(node -> node.id() != self).toList();
        place = all.stream().map(NodeConfig::id).toList().indexOf(self) + 1;
        var names = others.stream().map(NodeConfig::name).toList();
        List.of(due, demanded, tested.keySet()).forEach(some -> some.retainAll(names));
        for (var node : others) {
            if (node.methods().isEmpty() || !node.methods().equals(before.get(node.name()))) {
                // The result of a test in turn must not outlive the settings that it is about.
                (tested.remove(node.name()) == null ? due : demanded).add(node.name());
            }
        }
    }

    /** Follows the fence domain, and returns whether this node has got a duty that it has not done yet. */
    synchronized boolean follow(List<NodeId> domain) {
        first = domain.stream().map(NodeId::number).sorted().limit(TESTERS + 1).toList();
        return due.addAll(duties().map(NodeConfig::name).filter(node -> !tested.containsKey(node)).toList());
    }

    private Stream<NodeConfig> duties() {
        return others.stream().filter(this::isDuty);
    }

    private boolean isDuty(NodeConfig node) {
        return first.stream().filter(id -> id < self && id != node.id()).count() < TESTERS;
    }

    synchronized int place() {
        return place;
    }

    /** A node has joined, so its device should call it "on". */
    synchronized void joined(String node) {
        others.stream().map(NodeConfig::name).filter(node::equals).forEach(due::add);
    }

    /** The hourly round: all duties, and the node whose turn it is. Members take different nodes in each hour. */
    synchronized void routine() {
        others.forEach(node -> due.add(node.name()));
        if (!others.isEmpty()) {
            demanded.add(others.get((place - 1 + turns++ + others.size()) % others.size()).name());
        }
    }

    synchronized void demand(Collection<String> nodes) {
        others.stream().map(NodeConfig::name).filter(nodes::contains).forEach(demanded::add);
    }

    synchronized boolean isEmpty() {
        return due.isEmpty() && demanded.isEmpty();
    }

    /** The node to test now. The duties are judged this late because the domain grows while a cluster starts. */
    synchronized Optional<NodeConfig> next() {
        others.stream().filter(node -> !isDuty(node)).map(NodeConfig::name).forEach(due::remove);
        return others.stream().filter(node -> due.contains(node.name()) || demanded.contains(node.name())).findFirst();
    }

    /** A test is complete. It does not count if an update has changed the node meanwhile. */
    synchronized void done(NodeConfig node, long wallMillis) {
        if (others.stream().anyMatch(now -> now.name().equals(node.name()) && now.methods().equals(node.methods()))) {
            tested.put(node.name(), wallMillis);
            due.remove(node.name());
            demanded.remove(node.name());
        }
    }

    /** As {@link MemberProbes#fenceTestedMillis}. */
    synchronized long testedMillis() {
        return duties().filter(node -> node.methods().stream().anyMatch(FenceMethod::isAutomatic))
                .mapToLong(node -> tested.getOrDefault(node.name(), 0L)).min().orElse(MemberProbes.NO_DEVICES);
    }

    /** When a node was last tested with its present methods. */
    synchronized Optional<Long> testedMillis(String node) {
        return Optional.ofNullable(tested.get(node));
    }

    /** All nodes are untested and due. */
    synchronized void forget() {
        tested.clear();
        others.forEach(node -> due.add(node.name()));
    }
}
