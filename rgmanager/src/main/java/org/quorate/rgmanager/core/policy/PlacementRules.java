package org.quorate.rgmanager.core.policy;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.config.placement.Amounts;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.attribute.AttributeNames;

/**
 * What {@code with}, {@code apart}, {@code needs} and {@code require} say of a node. {@link StartRule} and
 * {@link Ranking} ask here. Each answer is the reason, to be read behind the node's name.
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

    /** By other records than the written ones. */
    static PlacementRules of(ClusterState cluster, Function<ServiceName, ServiceRecord> records) {
        return new PlacementRules(cluster, records, node -> cluster.configuration().relations()
                .needsOf(service -> records.apply(service).holder() == node));
    }

    /** Why a service must not run on a node. */
    Optional<String> against(ServiceName service, int node) {
        return cluster.exclusion(service, node).or(() -> relations.concern(service)
                ? againstCompany(service, node).or(() -> unmet(service, node)) : Optional.empty());
    }

    /**
     * Whether a service could start on a node, were it not for its own sightings. It asks for none, so that they may
     * depend on it.
     *
     * @param withLeaders whether its leaders may move there for it
     */
    boolean admits(ServiceName service, int node, boolean withLeaders) {
        Predicate<ServiceName> comes = leader -> withLeaders && !records.apply(leader).frozen()
                && cluster.unmanaged(leader).isEmpty() && failedStart(leader, node).isEmpty()
                && cluster.sightings(leader).stream().noneMatch(SightingRules::objects) && admits(leader, node, true);
        return cluster.online().contains(node) && StartRule.isPermitted(cluster, service, node)
                && awayFromLeader(service, node, comes).or(() -> missingInstance(service, node))
                        .or(() -> besideRival(service, node, _ -> false)).or(() -> failedRequirement(service, node))
                        .or(() -> withoutCapacity(relations.of(service).needs, node))
                        .or(() -> againstRoom(service, node)).isEmpty();
    }

    /** Whether only the services that run on a node, or a stray copy, keep this one from it. */
    boolean lacksOnlyRoom(ServiceName service, int node) {
        return against(service, node).isPresent() && cluster.ban(service, node)
                .or(() -> awayFromLeader(service, node, _ -> false))
                .or(() -> missingInstance(service, node)).or(() -> unmet(service, node)).isEmpty();
    }

    /** Why exclusive services leave no room on a node, or why the node cannot get the primary. */
    Optional<String> againstRoom(ServiceName service, int node) {
        return besideExclusive(service, node, _ -> false).or(() -> cluster.configuration().replicated()
                .hasPrimary(service) && !runsOn(service, node) ? new Promotion(cluster, service).against(node)
                : Optional.empty());
    }

    private Optional<String> besideExclusive(ServiceName service, int node, Predicate<ServiceName> movingToo) {
        if (cluster.configuration().replicated().isInstance(service)) {
            return Optional.empty();
        }
        Predicate<ServiceName> there = other -> !other.equals(service) && runsOn(other, node) && !movingToo.test(other);
        var exclusive = cluster.configuration().exclusives().stream().filter(there).findFirst()
                .map(other -> other + ", which is exclusive, runs on " + cluster.nameOf(node));
        return exclusive.isPresent() || !cluster.policy(service).exclusive() ? exclusive
                : cluster.declared().stream().filter(there).findFirst()
                        .map(other -> service + " is exclusive, and " + other + " runs on " + cluster.nameOf(node));
    }

    /** The rule that a running service breaks where it is. It stays there as long as it has no other node. */
    public Optional<String> breach(ServiceName service) {
        var record = records.apply(service);
        int node = record.owner();
        return !record.is(STARTED) ? Optional.empty() : conflict(service, node, _ -> false)
                .or(() -> failedRequirement(service, node)).or(() -> awayFromLeader(service, node, _ -> false));
    }

    /** The conflict by {@code apart}, {@code needs} or {@code exclusive} that the move of a running service eases. */
    public Optional<String> conflict(ServiceName service) {
        var record = records.apply(service);
        if (!record.is(STARTED) || !relations.concern(service) && cluster.configuration().exclusives().isEmpty()) {
            return Optional.empty();
        }
        var group = groupOf(service);
        return group.stream().filter(member -> runsOn(member, record.owner()))
                .flatMap(member -> conflict(member, record.owner(), group::contains)
                        .map(why -> member.equals(service) ? why : member + ", which is with it: " + why).stream())
                .findFirst();
    }

    private Optional<String> conflict(ServiceName service, int node, Predicate<ServiceName> movingToo) {
        return besideRival(service, node, movingToo).or(() -> overCapacity(service, node))
                .or(() -> besideExclusive(service, node, movingToo));
    }

    private Optional<String> overCapacity(ServiceName service, int node) {
        return relations.of(service).needs.entrySet().stream().filter(need -> need.getValue() > 0)
                .map(Map.Entry::getKey).filter(name -> used.apply(node).get(name) > relations.capacity(node, name))
                .findFirst().map(name -> "the services on " + cluster.nameOf(node) + " need " + name + "="
                        + Amounts.text(used.apply(node).get(name)) + ", and it has "
                        + Amounts.text(relations.capacity(node, name)));
    }

    private Optional<String> againstCompany(ServiceName service, int node) {
        var company = awayFromLeader(service, node, _ -> false).or(() -> missingInstance(service, node));
        // A conflict for room moves a service but never stops it, and a soft dependency holds up only a start.
        if (records.apply(service).holder() == node) {
            return company.filter(_ -> !cluster.policy(service).dependsSoftly()
                    || others(service, node).anyMatch(other -> againstCompany(service, other).isEmpty()));
        }
        return company.or(() -> besideRival(service, node, _ -> false))
                .or(() -> withoutCapacity(relations.of(service).needs, node));
    }

    /** While the leader does not run, its being a dependency keeps the follower from starting. */
    private Optional<String> awayFromLeader(ServiceName service, int node, Predicate<ServiceName> movingToo) {
        return relations.of(service).leaders.stream().filter(movingToo.negate()).map(records)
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
    private Optional<String> besideRival(ServiceName service, int node, Predicate<ServiceName> movingToo) {
        return relations.of(service).apart.stream().filter(movingToo.negate())
                .filter(rival -> records.apply(rival).holder() == node).findFirst()
                .map(rival -> "apart from " + rival + ", which runs on " + cluster.nameOf(node));
    }

    private Optional<String> withoutCapacity(SortedMap<String, Long> needs, int node) {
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

    Optional<String> failedRequirement(ServiceName service, int node) {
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

    /** The other members that maintenance, its failover domain, its bans, stray copies, lacks and room leave it. */
    private Stream<Integer> others(ServiceName service, int node) {
        return cluster.online().stream().filter(other -> other != node && StartRule.isEligible(cluster, service, other)
                && cluster.exclusion(service, other).isEmpty() && againstRoom(service, other).isEmpty()
                && cluster.lack(service, other).isEmpty());
    }

    /** Why a start on this node should be left to another: a soft rival has come first, and there is a free one. */
    public Optional<String> yields(ServiceName service, int node) {
        return softRival(service, node).filter(_ -> others(service, node).anyMatch(other -> against(service, other)
                .or(() -> softRival(service, other)).or(() -> strandedFollower(service, other))
                .or(() -> failedStart(service, other)).isEmpty()));
    }

    Optional<String> softRival(ServiceName service, int node) {
        return relations.of(service).avoided.entrySet().stream()
                .filter(rival -> runsOn(rival.getKey(), node) && (rival.getValue() || !runsOn(service, node)))
                .findFirst().map(rival -> "prefers to be apart from " + rival.getKey() + ", which runs on "
                        + cluster.nameOf(node));
    }

    /** Why the services that are with a leader, directly or not, cannot all run on a node beside it. */
    Optional<String> strandedFollower(ServiceName leader, int node) {
        if (relations.of(leader).followers.isEmpty()) {
            return Optional.empty();
        }
        var group = groupOf(leader);
        var absent = group.stream().filter(member -> records.apply(member).holder() != node).toList();
        // Of two running leaders of one follower only the later moves, or they could swap their nodes for ever.
        Predicate<ServiceName> moving = other -> group.contains(other)
                || runsOn(leader, node) && cluster.configuration().startOrder().compare(leader, other) < 0;
        return group.stream().skip(1).filter(follower -> !requiresReplicaOf(follower, leader))
                .flatMap(follower -> againstFollower(follower, node, moving)
                        .map(why -> follower + ", which is with it, cannot run there: " + why).stream()).findFirst()
                .or(() -> withoutCapacity(relations.needsOf(absent), node)
                        .map(why -> "together with the services that are with it, it " + why));
    }

    /** Such a requirement fails wherever the primary goes, so no switchover would be the last. */
    private boolean requiresReplicaOf(ServiceName follower, ServiceName leader) {
        return cluster.configuration().replicated().promoted(leader).stream().map(AttributeNames::readable)
                .anyMatch(relations.of(follower).required::contains);
    }

    private Optional<String> againstFollower(ServiceName follower, int node, Predicate<ServiceName> moving) {
        if (!cluster.configuration().allows(follower, node)) {
            return Optional.of("its failover domain does not allow " + cluster.nameOf(node));
        }
        return cluster.exclusion(follower, node).or(() -> awayFromLeader(follower, node, moving))
                .or(() -> missingInstance(follower, node))
                .or(() -> besideRival(follower, node, moving).filter(_ -> !runsOn(follower, node)))
                .or(() -> failedRequirement(follower, node)).or(() -> failedStart(follower, node));
    }

    /** Whether a service that is with a leader has failed to start on a node, and has not run since. */
    public boolean hasFollowerFailedOn(ServiceName leader, int node) {
        return groupOf(leader).stream().skip(1).anyMatch(follower -> failedStart(follower, node).isPresent()
                && cluster.note(follower).failedStarts().containsKey(node));
    }

    /** The services that are with a leader, and that somebody has moved to another node by hand. */
    public List<ServiceName> followersMovedByHand(ServiceName leader) {
        return groupOf(leader).stream().skip(1)
                .filter(follower -> new SightingRules(cluster, follower).adopter().isPresent()).toList();
    }

    /** Why a node is tried last for a service. */
    Optional<String> failedStart(ServiceName service, int node) {
        return new SightingRules(cluster, service).demerit(node);
    }

    /** What a node lacks for a service, or for one that would have to follow it there. */
    public Optional<String> lack(ServiceName service, int node) {
        return cluster.lack(service, node).or(() -> relations.of(service).followers.isEmpty()
                || records.apply(service).holder() == node ? Optional.empty() : groupOf(service).stream().skip(1)
                        .flatMap(follower -> cluster.lack(follower, node)
                                .map(why -> "for " + follower + ", which is with it, " + why).stream()).findFirst());
    }

    /** A service, and all that would follow it to another node. */
    public List<ServiceName> withFollowers(ServiceName service) {
        return List.copyOf(groupOf(service));
    }

    /** A leader, and then all that are with it and would be started there. */
    private SequencedSet<ServiceName> groupOf(ServiceName leader) {
        var group = new LinkedHashSet<>(List.of(leader));
        var open = new ArrayDeque<>(group);
        while (!open.isEmpty()) {
            relations.of(open.pop()).followers.stream().filter(this::isWanted).filter(group::add).forEach(open::add);
        }
        return group;
    }

    private boolean isWanted(ServiceName follower) {
        var record = records.apply(follower);
        return !record.is(DISABLED, FAILED) && !(record.is(STOPPED) && (record.frozen()
                || cluster.note(follower).intent() == Intent.STOP));
    }

    private boolean runsOn(ServiceName service, int node) {
        return node != 0 && MemberChoice.runner(records.apply(service)) == node;
    }
}
