package org.quorate.rgmanager.core.policy;

import static org.quorate.api.rgmanager.ServiceState.DISABLED;
import static org.quorate.api.rgmanager.ServiceState.STARTED;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.config.placement.Amounts;
import org.quorate.rgmanager.core.attribute.AttributeNames;

/**
 * What {@code with}, {@code apart}, {@code needs} and {@code require} say of a node. Both modes of processing, and the
 * plans of replicated services, ask here. Each answer is the reason, to be read behind the node's name.
 */
public final class PlacementRules {
    private final ClusterState cluster;
    private final Relations relations;
    private final Function<ServiceName, ServiceRecord> records;
    private final IntFunction<SortedMap<String, Long>> used;

    private PlacementRules(ClusterState cluster, Function<ServiceName, ServiceRecord> records,
            IntFunction<SortedMap<String, Long>> used) {
        this.cluster = cluster;
        this.records = records;
        this.used = used;
        relations = cluster.configuration().relations();
    }

    /** By what is written: all members find the same. */
    public static PlacementRules written(ClusterState cluster) {
        return new PlacementRules(cluster, cluster::record, cluster::usedCapacity);
    }

    /** Also by what this member has asked to be written, so that two starts here cannot take the same room. */
    public static PlacementRules expected(ClusterState cluster) {
        return new PlacementRules(cluster, cluster::expected, node -> cluster.configuration().relations()
                .needsOf(service -> cluster.expected(service).holder() == node));
    }

    /** Why a service must not run on a node. */
    public Optional<String> against(ServiceName service, int node) {
        return relations.concern(service) ? againstCompany(service, node).or(() -> unmet(service, node))
                : Optional.empty();
    }

    /** Why a service must leave the node on which it runs. */
    public Optional<String> againstStaying(ServiceName service) {
        var record = records.apply(service);
        return record.is(STARTED) ? against(service, record.owner()) : Optional.empty();
    }

    private Optional<String> againstCompany(ServiceName service, int node) {
        var company = awayFromLeader(service, node, List.of()).or(() -> missingInstance(service, node));
        // Nothing that runs is evicted for room, and a soft dependency holds up only a start.
        if (records.apply(service).holder() == node) {
            return company.filter(_ -> !cluster.policy(service).dependsSoftly()
                    || others(service, node).anyMatch(other -> againstCompany(service, other).isEmpty()));
        }
        return company.or(() -> besideRival(service, node)).or(() -> withoutCapacity(service, node));
    }

    /** While the leader does not run, its being a dependency keeps the follower from starting. */
    private Optional<String> awayFromLeader(ServiceName service, int node, Collection<ServiceName> movingToo) {
        return relations.of(service).leaders.stream().filter(leader -> !movingToo.contains(leader)).map(records)
                .filter(leader -> leader.is(STARTED) && leader.owner() != node).findFirst()
                .map(leader -> "with " + leader.name() + ", which runs on " + cluster.nameOf(leader.owner()));
    }

    /** Why a service lacks an instance that it needs in order to run on a node. */
    Optional<String> missingInstance(ServiceName service, int node) {
        var rules = relations.of(service);
        return rules.besideInstances.stream().filter(leader -> !hasInstance(leader, node)).findFirst()
                .map(leader -> "with " + leader + ", which has no running instance on " + cluster.nameOf(node))
                .or(() -> rules.afterInstances.stream().filter(leader -> cluster.configuration().nodes().keySet()
                                .stream().noneMatch(any -> hasInstance(leader, any))).findFirst()
                        .map(leader -> "depends on " + leader + ", which has no running instance"));
    }

    private boolean hasInstance(ServiceName service, int node) {
        return records.apply(ReplicatedServices.instance(service, node)).is(STARTED)
                && !records.apply(service).is(DISABLED);
    }

    /** A rival that is stopping or migrating, or could not be stopped, is still there. */
    private Optional<String> besideRival(ServiceName service, int node) {
        return relations.of(service).apart.stream().filter(rival -> records.apply(rival).holder() == node).findFirst()
                .map(rival -> "apart from " + rival + ", which runs on " + cluster.nameOf(node));
    }

    private Optional<String> withoutCapacity(ServiceName service, int node) {
        var needs = relations.of(service).needs;
        var taken = needs.isEmpty() ? needs : used.apply(node);
        for (var need : needs.entrySet()) {
            long capacity = relations.capacity(node, need.getKey());
            long left = Math.max(0, capacity - taken.getOrDefault(need.getKey(), 0L));
            if (need.getValue() > left) {
                return Optional.of("needs " + need.getKey() + "=" + Amounts.text(need.getValue()) + ", and "
                        + cluster.nameOf(node) + " has " + Amounts.text(left) + " of " + Amounts.text(capacity)
                        + " left");
            }
        }
        return Optional.empty();
    }

    /** A service may stay where it is, or was last, as long as it has no better place. */
    private Optional<String> unmet(ServiceName service, int node) {
        var record = records.apply(service);
        boolean home = node == (record.owner() == 0 ? record.lastOwner() : record.owner());
        return failedRequirement(service, node).filter(_ -> !home || others(service, node).anyMatch(other ->
                failedRequirement(service, other).isEmpty() && againstCompany(service, other).isEmpty()));
    }

    private Optional<String> failedRequirement(ServiceName service, int node) {
        for (String name : relations.of(service).required) {
            var value = cluster.attribute(node, relations.isCheck(name) ? AttributeNames.check(name) : name);
            if (value.filter(PlacementRules::meets).isEmpty()) {
                return Optional.of("requires " + name + ", which " + (value.isEmpty() ? "has no result" : "fails")
                        + " on " + cluster.nameOf(node));
            }
        }
        return Optional.empty();
    }

    /** Whether the value of an attribute meets a {@code require}. */
    public static boolean meets(String value) {
        return !value.isEmpty() && !value.equals("0") && !value.equalsIgnoreCase("false");
    }

    /** The other members that maintenance and its failover domain leave it. */
    private Stream<Integer> others(ServiceName service, int node) {
        return cluster.online().stream().filter(other -> other != node && !cluster.isMaintained(other)
                && cluster.configuration().allows(service, other));
    }

    /** Why a service had better run elsewhere than on a node. */
    public Optional<String> avoids(ServiceName service, int node) {
        boolean there = runsOn(service, node);
        return softRival(service, node).or(() -> there ? Optional.empty() : strandedFollower(service, node));
    }

    /** Why a start on this node should be left to another: a soft rival has come first, and there is a free one. */
    public Optional<String> yields(ServiceName service, int node) {
        return softRival(service, node).filter(_ -> others(service, node)
                .anyMatch(other -> against(service, other).isEmpty() && avoids(service, other).isEmpty()));
    }

    private Optional<String> softRival(ServiceName service, int node) {
        return relations.of(service).avoided.entrySet().stream()
                .filter(rival -> runsOn(rival.getKey(), node) && (rival.getValue() || !runsOn(service, node)))
                .findFirst().map(rival -> "prefers to be apart from " + rival.getKey() + ", which runs on "
                        + cluster.nameOf(node));
    }

    private Optional<String> strandedFollower(ServiceName leader, int node) {
        var group = new LinkedHashSet<>(List.of(leader));
        var open = new ArrayDeque<>(group);
        while (!open.isEmpty()) {
            relations.of(open.pop()).followers.stream().filter(follower -> !records.apply(follower).is(DISABLED))
                    .filter(group::add).forEach(open::add);
        }
        return group.stream().skip(1).filter(follower -> !cluster.configuration().allows(follower, node)
                        || awayFromLeader(follower, node, group).or(() -> missingInstance(follower, node))
                                .or(() -> besideRival(follower, node)).or(() -> unmet(follower, node)).isPresent())
                .findFirst().map(follower -> follower + ", which is with it, cannot run on " + cluster.nameOf(node));
    }

    private boolean runsOn(ServiceName service, int node) {
        return node != 0 && MemberChoice.runner(records.apply(service)) == node;
    }
}
