package org.quorate.tools.pacemaker.service;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.tools.pacemaker.cib.Budget;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Score;
import org.quorate.tools.pacemaker.cluster.Node;
import org.quorate.tools.pacemaker.output.Names;
import org.quorate.tools.pacemaker.output.Tag;

/** Turns the scores of nodes into failover domains. Services with the same preferences share one. */
final class Domains {
    private static final int LONGEST_NAME = 48;
    private static final int LOWEST_PRIORITY = 100;

    private final List<Node> nodes;
    private final Budget budget;
    private final Names names = new Names(LONGEST_NAME);
    private final Map<Domain, String> domains = new LinkedHashMap<>();

    private record Entry(String node, int priority) {}

    /** The entries are sorted by priority. */
    private record Domain(List<Entry> entries, boolean restricted, boolean noFailback) {
        boolean isOrdered() {
            return entries.getLast().priority() > 1;
        }

        String description() {
            return (isOrdered() ? "prefer-" : "only-") + entries.stream().filter(entry -> entry.priority() == 1)
                    .map(Entry::node).collect(Collectors.joining("-"));
        }
    }

    Domains(List<Node> nodes, Budget budget) {
        this.nodes = nodes;
        this.budget = budget;
    }

    /** Gives a service its allowed nodes, and a domain unless all nodes are alike. */
    void assign(Service service, Preference preference) {
        int[] scores = preference.scores().stream().mapToInt(Integer::intValue).toArray();
        budget.steps(scores.length);
        List<Integer> best = limited(service, IntStream.range(0, scores.length).boxed()
                .filter(node -> scores[node] > -Score.INFINITY)
                .sorted(Comparator.comparingInt(node -> -scores[node])).toList());
        best.forEach(service.allowed::set);
        // Instances on all allowed nodes leave nothing to choose.
        boolean chooses = service.hasOwner() || service.count.isPresent();
        List<Integer> levels = best.stream().map(node -> chooses ? scores[node] : 0).distinct().toList();
        service.prefersNodes = levels.size() > 1;
        if (best.isEmpty() || best.size() == nodes.size() && !service.prefersNodes) {
            return;
        }
        List<Entry> entries = (chooses ? best.stream() : best.stream().sorted()).map(node -> new Entry(
                nodes.get(node).name(), Math.min(levels.indexOf(chooses ? scores[node] : 0) + 1, LOWEST_PRIORITY)))
                .toList();
        var domain = new Domain(entries, best.size() < nodes.size(),
                service.prefersNodes && stays(service, levels, preference.stickiness()));
        service.failsBack = service.prefersNodes && !domain.noFailback();
        service.domain = Optional.of(domains.computeIfAbsent(domain, _ -> {
            budget.items(entries.size());
            return names.claim(domain.description());
        }));
    }

    /** The lowest {@code clone-max} of its clones. */
    static OptionalInt mostInstances(Service service) {
        return service.members.stream().filter(member -> member.replicated)
                .flatMap(member -> member.resource.enclosing(Resource.Kind.CLONE).stream())
                .flatMapToInt(clone -> clone.settings().inherited().number("clone-max").stream())
                .map(count -> Math.max(count, 0)).min();
    }

    /** Applies {@code clone-max}, and returns the nodes that stay allowed. */
    private static List<Integer> limited(Service service, List<Integer> allowed) {
        int most = mostInstances(service).orElse(allowed.size());
        if (most >= allowed.size()) {
            return allowed;
        }
        if (most == 0 || service.members.stream().anyMatch(member -> member.resource.isUnique())) {
            // An instance's number is the place of its node in the domain, and must stay below clone-max.
            service.notes.approximated(service.origin(), "instead of clone-max, its failover domain names " + most
                    + " of " + allowed.size() + " possible nodes, so no other node replaces a lost instance");
            return allowed.subList(0, most);
        }
        service.count = OptionalInt.of(most);
        if (service.hasPrimary) {
            service.notes.approximated(service.origin(), "its first instances may start on nodes without its data;"
                    + " give those that have it the best priorities in an ordered failover domain");
        }
        return allowed;
    }

    /** Whether its stickiness keeps it on its second choice when the first returns. */
    private static boolean stays(Service service, List<Integer> levels, int stickiness) {
        if (service.hasPrimary) {
            service.notes.approximated(service.origin(), "its preferred nodes only break ties among the agent's"
                    + " scores, and a working primary does not fail back");
            return true;
        }
        List<Boolean> outcomes = levels.stream().skip(1)
                .map(score -> Score.add(score, stickiness) >= levels.getFirst()).distinct().toList();
        if (service.hasInstances) {
            if (outcomes.contains(false)) {
                service.notes.approximated(service.origin(), "a working instance does not return to a better node");
            }
            return true;
        }
        if (outcomes.size() > 1) {
            service.notes.approximated(service.origin(), "it fails back from no node, although its stickiness"
                    + " outweighs only some of its scores");
        }
        return outcomes.getFirst();
    }

    Tag tag() {
        var all = new Tag("failoverdomains");
        domains.forEach((domain, name) -> {
            var tag = new Tag("failoverdomain").set("name", name);
            if (domain.isOrdered()) {
                tag.set("ordered", 1);
            }
            if (domain.restricted()) {
                tag.set("restricted", 1);
            }
            if (domain.noFailback()) {
                tag.set("nofailback", 1);
            }
            for (Entry entry : domain.entries()) {
                var node = new Tag("failoverdomainnode").set("name", entry.node());
                tag.add(domain.isOrdered() ? node.set("priority", entry.priority()) : node);
            }
            all.add(tag);
        });
        return all;
    }
}
