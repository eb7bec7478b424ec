package org.quorate.config.validation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.DependList;
import org.quorate.config.ProbeExemption;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Problems;
import org.quorate.config.xml.Section;

/**
 * Validation rules for the references of a service or VM: its failover domain, what it depends on, through which nodes
 * it moves.
 */
final class ServiceRules {
    private static final int NAMED_IN_CYCLE = 4;

    private final Problems problems;
    private final List<String> domains;
    private final Set<String> domainNames = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    /** By their full names, in document order. */
    private final Map<String, Element> services = new LinkedHashMap<>();
    private final Set<String> nodes;
    private final Map<String, ServiceSettings> settings;

    ServiceRules(Section rm, ClusterConfig config) {
        this.problems = rm.problems();
        this.domains = rm.element().stream().flatMap(e -> e.children("failoverdomains"))
                .flatMap(e -> e.children("failoverdomain")).flatMap(e -> e.attribute("name").stream()).toList();
        this.domainNames.addAll(domains);
        rm.element().stream().flatMap(e -> e.children().stream())
                .filter(e -> e.name().equals("service") || e.name().equals("vm"))
                .forEach(e -> e.attribute("ref").or(() -> e.attribute("name"))
                        .ifPresent(name -> services.putIfAbsent(e.name() + ":" + name, e)));
        this.nodes = config.nodeNames();
        this.settings = ServiceSettings.allOf(config.root());
    }

    /** Judges a service or VM of the top level. */
    void check(Element service) {
        Section section = Section.of(service, problems);
        section.text("domain").filter(name -> !domainNames.contains(name)).ifPresent(name -> section.warning(
                "domain-undefined", section.subject() + ": no failoverdomain " + Problem.quoted(name)
                        + "; it may run anywhere",
                problems.near(name, domains).orElse("define it in failoverdomains")));
        section.text("depend").map(DependList::of).orElse(List.of()).stream()
                .filter(other -> !services.containsKey(other)).forEach(other -> section.error("depend-undefined",
                        section.subject() + " depends on " + Problem.quoted(other)
                                + (other.contains(":") ? ", which does not exist" : ""), meant(other)));
        section.text("migration_mapping").stream().flatMap(ParameterRules::parts)
                .map(pair -> pair.split(":")[0]).filter(node -> !nodes.isEmpty() && !nodes.contains(node))
                .forEach(node -> section.warning("node-undefined", "migration_mapping of " + section.subject() + ": "
                        + Problem.quoted(node) + " is not a clusternode",
                        problems.near(node, nodes).orElse("it has no effect")));
    }

    /** Judges the nodes on which a service or resource is not to be probed. */
    void checkExemption(Element use) {
        ProbeExemption.nodesIn(use.attribute(ProbeExemption.ATTRIBUTE, "")).stream()
                .filter(node -> !node.equals(ProbeExemption.ALL) && !nodes.isEmpty() && !nodes.contains(node))
                .forEach(node -> problems.warning(use, "node-undefined", ProbeExemption.ATTRIBUTE + " of "
                        + ResourceNames.subject(use) + ": " + Problem.quoted(node) + " is not a clusternode",
                        problems.near(node, nodes).orElse("it has no effect")));
    }

    /** Reports the first cycle, at its first service. */
    void checkCycles() {
        var dependencies = new LinkedHashMap<String, List<String>>();
        settings.forEach((name, service) -> dependencies.put(name, service.after()));
        DependencyCycles.first(dependencies).ifPresent(cycle -> {
            String steps = cycle.stream().limit(NAMED_IN_CYCLE)
                    .map(name -> Problem.cut(name) + " (line " + services.get(name).at().line() + ") -> ")
                    .collect(Collectors.joining()) + (cycle.size() > NAMED_IN_CYCLE ? "... -> " : "");
            Section.of(services.get(cycle.getFirst()), problems).error("depend-cycle",
                    "a cycle of dependencies never starts: " + steps + Problem.cut(cycle.getFirst()),
                    "remove one of them");
        });
    }

    private String meant(String other) {
        Optional<String> complete = Stream.of("service:", "vm:").map(kind -> kind + other)
                .filter(services::containsKey).findFirst();
        return complete.map(name -> "write " + Problem.cut(name))
                .or(() -> problems.near(other, services.keySet()))
                .orElse("use service:NAME for each, with blanks between them");
    }
}
