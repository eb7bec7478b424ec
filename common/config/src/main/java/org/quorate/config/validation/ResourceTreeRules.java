package org.quorate.config.validation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.schema.AttributeRule;
import org.quorate.config.schema.ResourceType;
import org.quorate.config.schema.Schema;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Problems;
import org.quorate.config.xml.Section;

/**
 * Services and their resources, judged by the resource types of the schema, and by what agents say that it does not
 * know. Agents need not be installed where a file is validated.
 */
final class ResourceTreeRules {
    /** What stands in {@code rm} and is neither a service nor unknown. */
    private static final Set<String> SECTIONS =
            Set.of("failoverdomains", "resources", "resource-defaults", "events", "notify", "check", "group");
    private static final String IGNORED = "it is ignored with its children";

    private final Section rm;
    private final ResourceTypes types;
    private final Problems problems;
    private final ResourceNames names;
    private final ParameterRules parameters;
    private final ServiceRules services;
    private final Map<Element, String> uses = new IdentityHashMap<>();

    private ResourceTreeRules(Section rm, ClusterConfig config, ResourceTypes types) {
        this.rm = rm;
        this.types = types;
        this.problems = rm.problems();
        this.names = new ResourceNames(rm, config.root(), types);
        this.parameters = new ParameterRules(problems, defaults(), types);
        this.services = new ServiceRules(rm, config);
    }

    static void check(Section rm, ClusterConfig config, ResourceTypes types) {
        if (rm.element().isPresent()) {
            new ResourceTreeRules(rm, config, types).check();
            var services = ServiceSettings.allOf(config.root());
            new InstanceRules(rm, config, services).check();
            new ExclusiveRules(rm.problems(), config.root()).check(services.values());
            new UseRules(rm.problems()).checkStopped(services.values());
            new RelationRules(rm.problems(), config.root(), services).check();
            new RequirementRules(rm.problems(), config.root()).check(services.values());
        }
    }

    private void check() {
        Element all = rm.element().orElseThrow();
        names.duplicates();
        services.checkCycles();
        all.children("resources").forEach(this::shared);
        all.children("resource-defaults").flatMap(e -> e.children().stream()).forEach(this::preset);
        for (Element child : all.children()) {
            if (child.name().equals("service") || child.name().equals("vm")) {
                services.check(child);
                use(child, Optional.empty(), label(child));
            } else if (Schema.type(child.name()).isPresent()) {
                problems.warning(child, "element-unknown", child.name() + " directly below rm is ignored",
                        "put it into resources or into a service");
            } else if (!SECTIONS.contains(child.name())) {
                unknownType(child, IGNORED);
            }
        }
    }

    private void shared(Element resources) {
        for (Element resource : resources.children()) {
            Optional<ResourceType> type = types.find(resource.name());
            if (resource.name().equals("group")) {
                continue;
            }
            if (type.isEmpty()) {
                unknownType(resource, IGNORED);
                continue;
            }
            SchemaRules.text(resource, problems);
            if (resource.attribute("ref").isPresent()) {
                problems.error(resource, "ref-in-resources", "ref inside resources: " + resource.name() + " "
                        + Problem.quoted(resource.attribute("ref", "")), "define the resource here");
            } else {
                parameters.check(resource, type.get());
                new UseRules(problems).checkShared(resource);
            }
            for (Element child : resource.children()) {
                if (child.name().equals("action")) {
                    parameters.action(child);
                } else {
                    problems.warning(child, "child-ignored", child.name() + " below the shared "
                            + ResourceNames.subject(resource) + " is ignored", "move it below each reference");
                }
            }
        }
    }

    private void preset(Element element) {
        Optional<ResourceType> type = types.find(element.name());
        if (type.isEmpty()) {
            unknownType(element, IGNORED);
        } else {
            parameters.attributes(element, type.get());
        }
    }

    private void use(Element element, Optional<ResourceType> parent, String service) {
        if (element.name().equals("action")) {
            parameters.action(element);
            return;
        }
        Optional<ResourceType> type = types.find(element.name());
        if (type.isEmpty()) {
            unknownType(element, "the service cannot start on nodes that lack the agent");
            return;
        }
        SchemaRules.text(element, problems);
        if (parent.isPresent() && parent.get().forbidden().contains(element.name())) {
            problems.error(element, "child-forbidden", element.name() + " is not allowed inside " + parent.get().name(),
                    "put it elsewhere in the service");
        }
        if (element.attribute("ref").isPresent()) {
            reference(element, type.get(), service);
        } else {
            parameters.check(element, type.get());
        }
        services.checkExemption(element);
        new UseRules(problems).check(element);
        element.children().forEach(child -> use(child, type, service));
    }

    private void reference(Element element, ResourceType type, String service) {
        for (Element.Attribute attribute : element.attributes()) {
            boolean ofUse = attribute.name().equals("ref") || attribute.name().startsWith("__");
            if (!ofUse && type.parameter(attribute.name()).isPresent()) {
                problems.warning(element, "ref-and-attributes", attribute.name() + " next to ref "
                        + Problem.quoted(element.attribute("ref", "")) + " of " + type.name() + " is ignored",
                        "set it where the " + type.name() + " is defined");
            }
        }
        parameters.attributes(element, type);
        Optional<Element> meant = names.resolve(element, type, problems);
        if (meant.isPresent() && type.once()) {
            String place = service + " (line " + element.at().line() + ")";
            String first = uses.putIfAbsent(meant.get(), place);
            if (first != null) {
                problems.error(element, "resource-reused", type.name() + " "
                        + Problem.quoted(element.attribute("ref", "")) + " is already used in " + first,
                        "a resource of this type can be used only once");
            }
        }
    }

    private void unknownType(Element element, String effect) {
        Optional<String> home = SchemaRules.home(element.name());
        if (home.isPresent()) {
            problems.warning(element, "element-unknown", element.name() + " is ignored here",
                    "it belongs in " + home.get());
            return;
        }
        problems.warning(element, "type-unknown", "no resource agent " + Problem.quoted(element.name()),
                problems.near(element.name(), Schema.typeNames()).orElse(effect));
    }

    /** Parameters that {@code resource-defaults} gives to each resource of a type. */
    private Map<String, List<String>> defaults() {
        Map<String, List<String>> given = new HashMap<>();
        Stream<Element> all = rm.element().stream().flatMap(e -> e.children("resource-defaults"))
                .flatMap(e -> e.children().stream());
        for (Element element : all.toList()) {
            types.find(element.name()).ifPresent(type -> element.attributes().stream()
                    .filter(a -> type.parameter(a.name()).filter(p -> !p.primary() && !p.unique()).isPresent())
                    .forEach(a -> given.computeIfAbsent(element.name(), _ -> new ArrayList<>()).add(a.name())));
        }
        return given;
    }

    private static String label(Element service) {
        return service.name() + " " + Problem.quoted(service.attribute("name")
                .or(() -> service.attribute("ref")).orElse(""));
    }

    /** The names that attributes of a resource may have. */
    static List<String> known(ResourceType type) {
        return Stream.concat(type.parameters().stream(), Schema.ofAnyResource().stream())
                .map(AttributeRule::name).toList();
    }
}
