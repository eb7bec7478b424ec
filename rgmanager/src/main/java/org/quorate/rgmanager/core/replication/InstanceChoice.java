package org.quorate.rgmanager.core.replication;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.state.CoreContext;

/** Chooses the nodes of a service that has a number of instances. An instance that works is never moved. */
record InstanceChoice(Instances instances, Setbacks starts) {
    /**
     * The working instances that are too many. The primary's goes last, and before it the best candidates.
     *
     * @param stopping the instances that stop for another reason
     */
    List<Integer> surplus(List<Integer> stopping) {
        return instances.limit().map(limit -> {
            var working = instances.nodes(node -> instances.runs(node) && !stopping.contains(node));
            var kept = best(working, limit, Comparator.<Integer, Boolean>comparing(node -> node == instances.primary())
                    .thenComparing(node -> instances.promotion().score(node).orElse(Long.MIN_VALUE)));
            return working.stream().filter(node -> !kept.contains(node) && !instances.recordOn(node).frozen()).toList();
        }).orElse(List.of());
    }

    /**
     * Those of some nodes that get an instance. Whatever may still run counts, as on a node that is not fenced yet.
     *
     * @param stopping  the instances that stop first; they start again where they were, if they may
     * @param preferred the node that an administrator has named; 0 for none
     */
    List<Integer> among(List<Integer> candidates, List<Integer> stopping, int preferred) {
        return instances.limit().map(limit -> {
            int staying = instances.nodes(node -> instances.mayRun(node) && !stopping.contains(node)).size();
            var data = new DataNodes(instances).all().reversed();
            return best(candidates, limit - staying, Comparator.<Integer, Boolean>comparing(stopping::contains)
                    .thenComparing(node -> node == preferred).thenComparing(node -> -starts.count(node))
                    .thenComparing(node -> instances.fault(node).isEmpty()).thenComparing(data::indexOf)
                    .thenComparing(this::wasPrimaryWithData)
                    .thenComparing(node -> new SightingRules(context(), instances.on(node)).failedStart(node)
                            .isEmpty()));
        }).orElse(candidates);
    }

    /** This is all that is known of the data if the service had an instance on every node when it last ran. */
    private boolean wasPrimaryWithData(int node) {
        return node == instances.head().lastOwner()
                && !context().configuration().replicated().promoted(instances.service()).isEmpty();
    }

    /** The best nodes by one order, then by the failover domain, then by load. */
    private List<Integer> best(List<Integer> nodes, int count, Comparator<Integer> first) {
        if (nodes.size() <= count) {
            return nodes;
        }
        var left = new ArrayList<>(nodes);
        var chosen = new ArrayList<Integer>();
        var unplaced = ServiceRecord.unwritten(instances.service());
        var order = first.thenComparing(node -> context().configuration().score(instances.service(), node, left,
                unplaced)).thenComparing(node -> -load(node)).thenComparing(node -> -turn(node));
        while (chosen.size() < count) {
            chosen.add(Collections.max(left, order));
            left.remove(chosen.getLast());
        }
        return chosen;
    }

    private long load(int node) {
        return context().writtenLoad(node) + replicated().all().stream().filter(other ->
                context().record(ReplicatedServices.instance(other, node)).owner() != 0).count();
    }

    /** At a cold start all services choose before any counts as load, so each begins where the one before it ends. */
    private int turn(int node) {
        var nodes = instances.nodes(_ -> true);
        long taken = replicated().all().stream().takeWhile(other -> !other.equals(instances.service()))
                .mapToLong(other -> replicated().limit(other).orElse(0)).sum();
        return Math.floorMod(nodes.indexOf(node) - taken, nodes.size());
    }

    private ReplicatedServices replicated() {
        return context().configuration().replicated();
    }

    private CoreContext context() {
        return instances.context();
    }
}
