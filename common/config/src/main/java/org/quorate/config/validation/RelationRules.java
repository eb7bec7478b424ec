package org.quorate.config.validation;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.LeadingNumber;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Problems;

/** Validation rules for {@code with} and {@code apart}: they must name services, and leave each one a node. */
final class RelationRules {
    private final Problems problems;
    private final Element cluster;
    private final Map<String, ServiceSettings> services;
    /** Services that {@code with} ties to one node, as trees: each points toward the one that stands for them. */
    private final Map<String, String> tied = new HashMap<>();

    RelationRules(Problems problems, Element cluster, Map<String, ServiceSettings> services) {
        this.problems = problems;
        this.cluster = cluster;
        this.services = services;
    }

    void check() {
        services.values().forEach(service -> others(service, "with", service.with())
                .forEach(leader -> checkWith(service, leader)));
        services.values().forEach(service -> others(service, "apart", service.apart())
                .forEach(other -> checkApart(service, other)));
    }

    private List<ServiceSettings> others(ServiceSettings service, String attribute, List<String> names) {
        names.stream().filter(name -> !services.containsKey(name)).forEach(name -> error(service,
                attribute + "-undefined", "has " + attribute + " " + Problem.quoted(name) + ", which does not exist",
                problems.near(name, services.keySet()).orElse("name services, with blanks between them")));
        return names.stream().filter(services::containsKey).map(services::get).toList();
    }

    private void checkWith(ServiceSettings follower, ServiceSettings leader) {
        if (!follower.hasOwner() && !leader.hasInstances()) {
            error(follower, "with-instances", "has only instances, so it cannot be with " + named(leader),
                    "use depend, or give it a primary");
        }
        if (follower.hasOwner() && leader.hasOwner() && !(follower.hasInstances() && leader.hasInstances())) {
            String group = groupOf(follower.name());
            if (!group.equals(groupOf(leader.name()))) {
                tied.put(group, groupOf(leader.name()));
            }
        }
        var own = restriction(follower);
        var its = restriction(leader);
        if (own.isPresent() && its.isPresent() && Collections.disjoint(own.get(), its.get())) {
            error(follower, "with-domains", "is with " + named(leader) + ", but their restricted failover domains"
                    + " share no node", "add a node to one of them");
        }
    }

    private void checkApart(ServiceSettings service, ServiceSettings other) {
        if (!other.hasOwner()) {
            error(service, "apart-instances", "cannot be apart from " + named(other) + ", which has no primary",
                    "give the two restricted failover domains");
        } else if (service.name().equals(other.name())) {
            error(service, "apart-with", "cannot be apart from itself", "remove its name from apart");
        } else if (groupOf(service.name()).equals(groupOf(other.name()))) {
            error(service, "apart-with", "is apart from " + named(other) + ", but with puts them on one node",
                    "remove one of the rules");
        }
    }

    private String groupOf(String service) {
        String group = service;
        while (tied.containsKey(group)) {
            String next = tied.get(group);
            // Halves the path, so that a chain of thousands stays cheap.
            tied.put(group, tied.getOrDefault(next, next));
            group = tied.get(group);
        }
        return group;
    }

    /** The nodes of its failover domain, if that is restricted. */
    private Optional<List<String>> restriction(ServiceSettings service) {
        return service.definition().attribute("domain").flatMap(name -> cluster.children("rm")
                        .flatMap(rm -> rm.children("failoverdomains")).flatMap(all -> all.children("failoverdomain"))
                        .filter(domain -> domain.attribute("name", "").equalsIgnoreCase(name)).findFirst())
                .filter(domain -> LeadingNumber.of(domain.attribute("restricted", "0")) != 0)
                .map(domain -> domain.children("failoverdomainnode").map(node -> node.attribute("name", "")).toList());
    }

    private static String named(ServiceSettings service) {
        return Problem.cut(service.name()) + " (line " + service.definition().at().line() + ")";
    }

    private void error(ServiceSettings service, String code, String what, String remedy) {
        problems.error(service.definition(), code, Problem.cut(service.name()) + " " + what, remedy);
    }
}
