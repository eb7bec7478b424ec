package org.quorate.agents.ready;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.ClusterMounts;
import org.quorate.agents.InstalledAgents;
import org.quorate.agents.MissingPrograms;
import org.quorate.agents.OcfFolder;
import org.quorate.agents.OcfName;
import org.quorate.agents.RmIndex;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.Element;
import org.quorate.system.Paths;

/** Makes the plan for one cluster.conf. It reads the agents' metadata and follows links, and so can hang. */
final class QuestionPlanner {
    private final Paths paths;
    private final InstalledAgents installed;
    private final OcfFolder ocf;
    private final AgentTraits.Cache traits;
    private final RmIndex index;
    private final ClusterMounts mounts;
    private final Map<String, ServiceSettings> services;
    private final Map<String, Optional<AgentTraits>> byType = new HashMap<>();
    private final Map<String, List<Element>> inherited = new HashMap<>();

    QuestionPlanner(Element cluster, Paths paths, AgentTraits.Cache traits) {
        this.paths = paths;
        this.traits = traits;
        installed = InstalledAgents.of(paths);
        ocf = OcfFolder.of(paths);
        index = new RmIndex(cluster.child("rm").orElse(cluster));
        mounts = ClusterMounts.of(cluster);
        services = ServiceSettings.allOf(cluster);
    }

    QuestionPlan plan(String node) {
        var uses = new ArrayList<QuestionPlan.Use>();
        for (var service : services.values()) {
            boolean here = index.runsOn(Optional.of(node), service.definition());
            var earlier = new ArrayList<>(suppliers(service));
            for (var resource : inStartOrder(service.use()).toList()) {
                if (here || resource.name().equals("systemd")) {
                    (resource.name().equals(OcfName.ELEMENT) ? validation(service, resource, earlier)
                            : ready(resource, earlier)).ifPresent(question ->
                                    uses.add(new QuestionPlan.Use(service.name(), resource.name(), question, here)));
                }
                earlier.add(resource);
            }
        }
        return new QuestionPlan(uses, mounts.points().stream().map(Path::toString).collect(Collectors.joining(":")));
    }

    /** The resources of the services that it starts after which may bring something: one for each kind of supply. */
    private List<Element> suppliers(ServiceSettings service) {
        // The empty entry ends a cycle.
        if (inherited.putIfAbsent(service.name(), List.of()) == null) {
            var kinds = new HashMap<List<String>, Element>();
            for (String name : service.after()) {
                var other = services.get(name);
                if (other != null) {
                    Stream.concat(suppliers(other).stream(), index.parts(other.use()).stream())
                            .filter(one -> !MissingPrograms.bringsNothing(one.name()))
                            .forEach(one -> kinds.putIfAbsent(broughtBy(one), one));
                }
            }
            inherited.put(service.name(), List.copyOf(kinds.values()));
        }
        return inherited.get(service.name());
    }

    /** A parent comes first, then its children by their levels, then the others in the order of the file. */
    private Stream<Element> inStartOrder(Element use) {
        boolean group = List.of("service", ServiceSettings.PRIMARY).contains(use.name());
        var children = use.children().stream().filter(one -> !one.name().equals("action"))
                .sorted(Comparator.comparing((Element one) -> one.name().equals(ServiceSettings.PRIMARY))
                        .thenComparing(one -> traitsOf(group ? "service" : use.name())
                                .map(parent -> parent.startLevels().get(one.name())).orElse(Integer.MAX_VALUE)))
                .flatMap(this::inStartOrder);
        return group ? children : Stream.concat(Stream.of(index.definition(use)), children);
    }

    /** The words for {@code QUORATE_BROUGHT}. */
    private static List<String> broughtBy(Element resource) {
        String type = resource.name().equals(OcfName.ELEMENT) ? resource.attribute("type", "") : resource.name();
        var anything = List.of("devices", "files", "networks");
        return switch (type) {
            case "lvm", "LVM", "LVM-activate" -> List.of("volumes");
            case "drbd" -> List.of("devices");
            case "IPaddr", "IPaddr2", "IPv6addr" -> List.of("networks");
            case "Filesystem" -> List.of();
            case "script", "systemd" -> anything;
            default -> MissingPrograms.bringsNothing(resource.name()) ? List.of() : anything;
        };
    }

    private Optional<AgentTraits> traitsOf(String type) {
        return byType.computeIfAbsent(type,
                _ -> installed.usual(type).findFirst().flatMap(agent -> traits.of(agent, installed.folder())));
    }

    private Optional<Question> ready(Element resource, List<Element> earlier) {
        return traitsOf(resource.name()).filter(AgentTraits::hasReady).map(agent -> {
            var environment = new HashMap<String, String>();
            agent.defaults().forEach((name, value) -> environment.put("OCF_RESKEY_" + name, value));
            resource.attributes().forEach(one -> environment.put("OCF_RESKEY_" + one.name(), one.value()));
            environment.put("OCF_ROOT", installed.folder().toString());
            environment.put("QUORATE_BROUGHT", earlier.stream().flatMap(one -> broughtBy(one).stream()).distinct()
                    .sorted().collect(Collectors.joining(" ")));
            if (paths.root().getParent() != null) {
                environment.put(Paths.ENVIRONMENT, paths.root().toString());
            }
            return new Question(agent.agent().toAbsolutePath(), Question.Form.READY, environment);
        });
    }

    /** Agents of instances validate variables and commands that only rgmanager has. */
    private Optional<Question> validation(ServiceSettings service, Element resource, List<Element> earlier) {
        if (service.hasInstances() || !service.after().isEmpty()) {
            return Optional.empty();
        }
        return OcfName.of(resource).flatMap(name -> OcfValidation.form(resource, earlier, mounts)
                .filter(_ -> traits.of(ocf.agent(name), ocf.root()).filter(AgentTraits::validates).isPresent())
                .map(form -> new Question(ocf.agent(name), form, OcfValidation.environment(resource, name, ocf))));
    }
}
