package org.quorate.config.validation;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Problems;
import org.quorate.config.xml.Section;

/** Validation rules for {@code instances} and {@code primary}. */
final class InstanceRules {
    private final Section rm;
    private final Problems problems;
    private final Map<String, ServiceSettings> services;
    private final ClusterConfig config;

    InstanceRules(Section rm, ClusterConfig config, Map<String, ServiceSettings> services) {
        this.rm = rm;
        this.config = config;
        this.services = services;
        problems = rm.problems();
    }

    void check() {
        rm.element().stream().flatMap(all -> all.children("resources"))
                .flatMap(all -> all.children(ServiceSettings.PRIMARY)).forEach(this::misplaced);
        services.values().forEach(this::check);
    }

    private void check(ServiceSettings service) {
        var section = Section.of(service.definition(), problems);
        if (!service.hasInstances() && service.use().name().equals("service")) {
            section.text("instances").filter(value -> !value.isEmpty()).ifPresent(value -> section.error("instances",
                    "instances " + Problem.quoted(value) + " of " + section.subject()
                            + " is neither all nor a positive number", "write all, or a number such as 2"));
        }
        var primary = service.use().child(ServiceSettings.PRIMARY).filter(_ -> service.hasInstances());
        var replicated = service.instanceElements().filter(_ -> service.hasPrimary()).toList();
        ServiceSettings.subtree(service.use()).forEach(element -> {
            if (element.name().equals(ServiceSettings.PRIMARY) && primary.filter(element::equals).isEmpty()) {
                misplaced(element);
            } else if (element.name().equals("postgres") && !replicated.contains(element)) {
                problems.error(element, "primary-missing", "postgres runs only as an instance beside a primary",
                        "give the service instances=\"all\" and a <primary/> next to postgres");
            } else if (element.name().equals("postgres")) {
                checkNodeLists(Section.of(element, problems));
            }
        });
        if (service.hasInstances()) {
            checkInstances(service, section);
        }
    }

    /** A misspelt name would let the node be promoted after all. */
    private void checkNodeLists(Section postgres) {
        for (String attribute : List.of("never_primary", "never_synchronous")) {
            postgres.text(attribute).stream().flatMap(list -> Stream.of(list.split("[\\s,]+")))
                    .filter(name -> !name.isEmpty() && !config.nodeNames().contains(name))
                    .forEach(name -> postgres.warning("node-undefined", attribute + " of " + postgres.subject() + ": "
                            + Problem.quoted(name) + " is not a clusternode",
                            problems.near(name, config.nodeNames()).orElse("it has no effect")));
        }
    }

    private void misplaced(Element primary) {
        problems.error(primary, "primary-misplaced", "primary is not allowed here",
                "a service with instances=\"all\" may have one, as its direct child");
    }

    private void checkInstances(ServiceSettings service, Section section) {
        // The apart of a service with a primary is that of the primary.
        for (String attribute : service.hasPrimary() ? List.of("exclusive", "needs")
                : List.of("exclusive", "apart", "needs")) {
            if (section.text(attribute).filter(value -> !value.matches("|0|no")).isPresent()) {
                section.error("instance-setting", section.subject() + " has instances, so " + attribute
                        + " cannot apply to it", "remove " + attribute + ", or restrict its failover domain");
            }
        }
        var names = config.nodes().stream().map(node -> ServiceSettings.instanceName(service.name(), node.id()))
                .toList();
        names.stream().filter(services::containsKey).forEach(name -> problems.error(services.get(name).use(),
                "instance-name", Problem.cut(name) + " is also the name of an instance of " + section.subject()
                        + " (line " + section.line() + ")", "rename it"));
        names.stream().filter(ParameterRules::isTooLong).findFirst().ifPresent(name -> section.error("instance-name",
                "the name of its instance " + Problem.cut(name) + " is too long", "shorten the service's name"));
    }
}
