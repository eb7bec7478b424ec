package org.quorate.rgmanager.core.policy;

import java.util.List;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.rgmanager.core.domain.Score;

/**
 * The score of a member for a service. Its failover domain is asked as if only those members were online that
 * maintenance and the rules leave, so the next in line becomes the best.
 */
record NodeScores(ClusterState cluster, ServiceName service) {
    Score of(int node, List<Integer> online) {
        var allowed = allowed(online);
        var preferred = preferred(allowed);
        if (preferred.contains(node) || !allowed.contains(node)) {
            return byDomain(node, preferred);
        }
        return byDomain(node, allowed) == Score.ILLEGAL ? Score.ILLEGAL : Score.GOOD;
    }

    /** Why it has that score; to be read behind the member's name. */
    String why(int node, List<Integer> online) {
        if (cluster.isMaintained(node)) {
            return "in maintenance";
        }
        var rules = PlacementRules.written(cluster);
        var preferred = preferred(allowed(online));
        if (!online.contains(node) || preferred.contains(node)) {
            return domainWords(node, preferred);
        }
        return cluster.configuration().allows(service, node)
                ? rules.against(service, node).or(() -> rules.avoids(service, node)).orElseThrow()
                : domainWords(node, online);
    }

    private List<Integer> allowed(List<Integer> online) {
        var rules = PlacementRules.written(cluster);
        return online.stream().filter(n -> !cluster.isMaintained(n) && rules.against(service, n).isEmpty()).toList();
    }

    private List<Integer> preferred(List<Integer> allowed) {
        if (!cluster.configuration().relations().concern(service)) {
            return allowed;
        }
        var rules = PlacementRules.written(cluster);
        var preferred = allowed.stream().filter(node -> rules.avoids(service, node).isEmpty()).toList();
        return preferred.stream().anyMatch(node -> cluster.configuration().allows(service, node)) ? preferred : allowed;
    }

    private Score byDomain(int node, List<Integer> online) {
        return cluster.configuration().score(service, node, online, cluster.record(service));
    }

    private String domainWords(int node, List<Integer> online) {
        return cluster.configuration().scoreWhy(service, node, online, cluster.record(service));
    }
}
