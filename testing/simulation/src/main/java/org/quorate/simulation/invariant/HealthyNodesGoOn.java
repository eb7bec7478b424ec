package org.quorate.simulation.invariant;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.quorate.config.ClusterConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.RunningResources;
import org.quorate.simulation.world.World;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Moment;

/**
 * No node is reset or fenced, and no service stops for lack of quorum, while its node is connected to a running
 * majority, or its peers have only left in order.
 *
 * <p>The members of a cluster that has settled are healthy, each until a fault disturbs it or it leaves. Stalled disks,
 * slow stops and orderly shutdowns disturb nobody. A fault that names no nodes disturbs all.
 *
 * <p>The clause about leaving needs watchdogs. Without them, {@code cman_tool leave} keeps the node's votes expected,
 * as it does in RHCS, and the rest may lose quorum.
 */
public final class HealthyNodesGoOn implements Invariant {
    /** The time without any fault or new epoch after which a cluster without victims has settled. */
    private static final Duration AFTER_FAULT = Duration.ofSeconds(20);
    private static final Duration AFTER_EPOCH = Duration.ofSeconds(2);

    private final World world;
    private final Supplier<ClusterConfig> config;
    private final RunningResources resources;
    /** The epoch of each running cmand. */
    private final SortedMap<NodeId, Epoch> epochs = new TreeMap<>();
    private final SortedSet<NodeId> healthy = new TreeSet<>();
    /** The running cmands that have said goodbye. */
    private final SortedSet<NodeId> leaving = new TreeSet<>();
    /** Whether nodes have only left in order since the cluster last settled. */
    private boolean orderly;
    /** The cluster does not settle before this moment; empty while nothing has changed since it did. */
    private Optional<Moment> settling = Optional.empty();

    /** Judges a cluster in which every fault is announced as {@link WorldEvent.Disturbed}. */
    public HealthyNodesGoOn(World world, Supplier<ClusterConfig> config, RunningResources resources) {
        this.world = world;
        this.config = config;
        this.resources = resources;
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        settle();
        if (happening instanceof WorldEvent.Disturbed(var nodes, var until)) {
            disturb(nodes.isEmpty() ? List.copyOf(healthy) : nodes, until);
        } else if (happening instanceof WorldEvent.AgentFailed(var node, _, _, var action) && action.equals("stop")) {
            // A slow agent fails long after the fault that has doomed it.
            disturb(List.of(node), now());
        } else if (happening instanceof WorldEvent.CmandStarted(var node, _)) {
            epochs.put(node, Epoch.NONE);
        } else if (happening instanceof WorldEvent.SaidGoodbye(var node)) {
            leaving.add(node);
        } else if (happening instanceof WorldEvent.EpochInstalled(var node, var epoch)) {
            var harm = epoch.quorate() || resources.services(node).isEmpty() ? Optional.<String>empty()
                    : unlessExcused(node, "loses quorum and must stop its services");
            epochs.put(node, epoch);
            settleAfter(now().plus(AFTER_EPOCH));
            if (!epoch.quorate()) {
                healthy.remove(node);
            }
            return harm;
        } else if (happening instanceof WorldEvent.CmandEnded(var node)) {
            return ended(node);
        }
        return Optional.empty();
    }

    private Optional<String> ended(NodeId node) {
        boolean isOn = world.machine(node).isOn();
        var harm = Optional.<String>empty();
        // A node that is alone has nobody to say goodbye to.
        boolean hasLeft = leaving.remove(node) || epochs.get(node).members().size() <= 1;
        if (!hasLeft || !isOn) {
            harm = unlessExcused(node, isOn ? "is removed from the cluster" : "is reset or fenced");
            disturb(List.of(node), now());
        }
        healthy.remove(node);
        epochs.remove(node);
        return harm;
    }

    private void disturb(List<NodeId> nodes, Moment until) {
        nodes.forEach(healthy::remove);
        orderly = false;
        settleAfter(until.plus(AFTER_FAULT));
    }

    private void settleAfter(Moment earliest) {
        settling = settling.filter(earliest::isBefore).or(() -> Optional.of(earliest));
    }

    private void settle() {
        if (settling.filter(earliest -> earliest.isBefore(now())).isEmpty() || epochs.isEmpty() || !leaving.isEmpty()) {
            return;
        }
        var one = epochs.firstEntry().getValue();
        if (one.quorate() && one.victims().isEmpty() && !one.takeover().underWay()
                && one.members().size() == epochs.size() && epochs.entrySet().stream()
                        .allMatch(own -> one.has(own.getKey()) && own.getValue().number() == one.number())) {
            healthy.addAll(epochs.keySet());
            orderly = true;
            settling = Optional.empty();
        }
    }

    private Optional<String> unlessExcused(NodeId node, String harm) {
        if (!healthy.contains(node)) {
            return Optional.empty();
        }
        if (hasHealthyMajority(epochs.get(node))) {
            return Optional.of("node " + node + " " + harm + ", although the healthy nodes " + healthy
                    + " are a majority");
        }
        return Optional.of("node " + node + " " + harm + ", although its peers have only left in order")
                .filter(_ -> orderly && WatchdogConfig.of(config.get()).isPresent());
    }

    /** Commands may have changed the votes, so the majority is needed by cluster.conf and by the epoch. */
    private boolean hasHealthyMajority(Epoch epoch) {
        var members = epoch.members().stream().filter(one -> healthy.contains(one.id()) && !leaving.contains(one.id()))
                .toList();
        return 2 * members.size() > config.get().nodes().size()
                && members.stream().mapToInt(Member::votes).sum() >= epoch.quorum();
    }

    private Moment now() {
        return world.time().now();
    }
}
