package org.quorate.rgmanager.core.central;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.rgmanager.core.domain.FailoverDomain;
import org.quorate.rgmanager.core.policy.PlacementRules;

/**
 * On which members a service may run, the best first. Where the original shuffles equally good ones, here the one that
 * runs the service comes first, so that nothing moves without need; then those that run least.
 */
final class Candidates {
    private static final int LAST_PRIORITY = 100;

    private final MasterView cluster;

    Candidates(MasterView cluster) {
        this.cluster = cluster;
    }

    /** Those that run least at the front. */
    List<Integer> spread(List<Integer> nodes) {
        return nodes.stream().distinct().sorted(byLoad()).toList();
    }

    private Comparator<Integer> byLoad() {
        return Comparator.<Integer>comparingLong(cluster::load).thenComparing(Comparator.reverseOrder());
    }

    /** All nodes of a service's domain by priority, 1 to 100 and then those without one, online or not. */
    List<Integer> ofDomain(FailoverDomain domain, int owner) {
        return domain.nodes().stream().filter(n -> n.id() > 0)
                .sorted(Comparator.<FailoverDomain.Node>comparingInt(n -> n.priority() == 0 ? LAST_PRIORITY + 1
                        : n.priority()).thenComparing(n -> n.id() != owner)
                        .thenComparing(FailoverDomain.Node::id, byLoad()))
                .map(FailoverDomain.Node::id).distinct().toList();
    }

    /** Where a service may run now, the best first. */
    List<Integer> allowed(ServiceName service) {
        var rules = PlacementRules.written(cluster);
        return byDomain(service).stream().filter(node -> rules.against(service, node).isEmpty())
                .sorted(Comparator.comparing(node -> rules.avoids(service, node).isPresent())).toList();
    }

    private List<Integer> byDomain(ServiceName service) {
        int owner = cluster.ownerOf(service);
        var online = NodeLists.first(owner, spread(cluster.available()));
        var domain = cluster.domain(service);
        if (domain.isEmpty()) {
            return online;
        }
        var nodes = new ArrayList<>(NodeLists.intersection(ofDomain(domain.get(), owner), online));
        if (!domain.get().restricted()) {
            nodes.addAll(NodeLists.subtract(online, nodes));
        }
        return domain.get().nofailback() || !domain.get().ordered() ? NodeLists.first(owner, nodes)
                : List.copyOf(nodes);
    }
}
