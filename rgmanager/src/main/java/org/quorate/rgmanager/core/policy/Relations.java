package org.quorate.rgmanager.core.policy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.placement.Amounts;
import org.quorate.config.placement.CheckConfig;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.protocol.rgmanager.ServiceName;

/** The rules between the services of one cluster.conf, indexed both ways. {@link PlacementRules} applies them. */
public final class Relations {
    private static final Rules NONE = new Rules();

    /** The rules of each service that has any, or is named by one; fixed after construction. */
    private final Map<ServiceName, Rules> rules = new LinkedHashMap<>();
    /** The capacity of each node; fixed after construction. */
    private final SortedMap<Integer, Amounts> capacities = new TreeMap<>();
    /** The services that have needs; fixed after construction. */
    private final List<ServiceName> needing = new ArrayList<>();
    /** The services, or their instances, that require something; fixed after construction. */
    private final List<ServiceName> requiring = new ArrayList<>();
    /** The checks that run on every node; immutable. */
    private final List<CheckConfig> checks;

    /** The rules of one service. All its collections are fixed after construction. */
    static final class Rules {
        /** The services with an owner on whose node it runs. */
        final List<ServiceName> leaders = new ArrayList<>();
        /** The services without a primary of which it needs an instance on its node. */
        final List<ServiceName> besideInstances = new ArrayList<>();
        /** The services without a primary of which it needs an instance anywhere. */
        final List<ServiceName> afterInstances = new ArrayList<>();
        /** The services that have it in one of those three lists. */
        final List<ServiceName> followers = new ArrayList<>();
        /** The services that it never shares a node with, whichever of the two says so. */
        final SortedSet<ServiceName> apart = new TreeSet<>();
        /** Those that it prefers not to share a node with, and whether it is the one that moves to part them. */
        final SortedMap<ServiceName, Boolean> avoided = new TreeMap<>();
        /** The checks and attributes that its node must pass. */
        final List<String> required = new ArrayList<>();
        /** What it takes of its node's capacity. */
        final SortedMap<String, Long> needs = new TreeMap<>();
    }

    Relations(ClusterConfig cluster, Map<String, ServiceSettings> settings, ReplicatedServices replicated) {
        checks = CheckConfig.allOf(cluster.root());
        var byName = Amounts.capacities(cluster.root());
        cluster.nodes().forEach(node -> capacities.put(node.id(), byName.getOrDefault(node.name(), Amounts.parse(""))));
        for (var one : settings.values()) {
            var service = new ServiceName(one.name());
            if (one.hasOwner()) {
                addLeaders(service, one, replicated);
                one.apart().forEach(other -> addApart(service, new ServiceName(other), one.apartSoftly()));
                addRequirements(service, one);
            } else {
                capacities.keySet().forEach(node -> addRequirements(ReplicatedServices.instance(service, node), one));
            }
        }
    }

    private void addLeaders(ServiceName service, ServiceSettings settings, ReplicatedServices replicated) {
        for (String name : settings.after()) {
            var leader = ServiceName.parse(name);
            boolean with = settings.with().contains(name);
            if (settings.hasInstances() && replicated.has(leader) || !with && !replicated.isOwnerless(leader)) {
                // That is a plain dependency.
                continue;
            }
            var own = add(service);
            var list = !replicated.isOwnerless(leader) ? own.leaders : with ? own.besideInstances : own.afterInstances;
            list.add(leader);
            add(leader).followers.add(service);
        }
    }

    private void addApart(ServiceName service, ServiceName other, boolean softly) {
        if (softly) {
            // Of two that name each other, the later one in the file moves.
            add(service).avoided.put(other, true);
            add(other).avoided.put(service, false);
        } else {
            add(service).apart.add(other);
            add(other).apart.add(service);
        }
    }

    private void addRequirements(ServiceName service, ServiceSettings settings) {
        if (!settings.require().isEmpty()) {
            add(service).required.addAll(settings.require());
            requiring.add(service);
        }
        if (!settings.hasInstances() && !settings.needs().byName().isEmpty()) {
            add(service).needs.putAll(settings.needs().byName());
            needing.add(service);
        }
    }

    private Rules add(ServiceName service) {
        return rules.computeIfAbsent(service, _ -> new Rules());
    }

    Rules of(ServiceName service) {
        return rules.getOrDefault(service, NONE);
    }

    /** Whether any rule bears on where a service runs. */
    public boolean concern(ServiceName service) {
        return rules.containsKey(service);
    }

    /** Whether another service can take a node away from this one, by {@code apart} or {@code needs}. */
    public boolean hasRivals(ServiceName service) {
        var own = of(service);
        return !own.apart.isEmpty() || !own.avoided.isEmpty() || hasNeeds(service);
    }

    /** The services whose choice of nodes changes with the record of this one, needs aside. */
    public Stream<ServiceName> affectedBy(ServiceName service) {
        var own = of(service);
        return Stream.of(own.followers, own.apart, own.avoided.keySet()).flatMap(Collection::stream);
    }

    /** The services on whose node this one runs. */
    public List<ServiceName> leadersOf(ServiceName service) {
        return Collections.unmodifiableList(of(service).leaders);
    }

    /** The services without a primary whose instances this one needs. */
    public Stream<ServiceName> instancesNeededBy(ServiceName service) {
        return Stream.concat(of(service).besideInstances.stream(), of(service).afterInstances.stream());
    }

    public List<String> required(ServiceName service) {
        return Collections.unmodifiableList(of(service).required);
    }

    public List<ServiceName> requiring() {
        return Collections.unmodifiableList(requiring);
    }

    public boolean hasNeeds(ServiceName service) {
        return !of(service).needs.isEmpty();
    }

    /** What the services that meet a condition need together. */
    public SortedMap<String, Long> needsOf(Predicate<ServiceName> counted) {
        return needsOf(needing.stream().filter(counted).toList());
    }

    SortedMap<String, Long> needsOf(List<ServiceName> services) {
        var sum = new TreeMap<String, Long>();
        services.forEach(service -> of(service).needs.forEach((name, amount) -> sum.merge(name, amount, Long::sum)));
        return sum;
    }

    long capacity(int node, String name) {
        return capacities.containsKey(node) ? capacities.get(node).of(name) : 0;
    }

    public List<CheckConfig> checks() {
        return checks;
    }

    /** Whether a name in {@code require} is that of a check, and not of an agent's attribute. */
    public boolean isCheck(String name) {
        return checks.stream().anyMatch(check -> check.name().equals(name));
    }
}
