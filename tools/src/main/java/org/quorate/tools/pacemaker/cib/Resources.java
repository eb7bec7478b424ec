package org.quorate.tools.pacemaker.cib;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.xml.Element;
import org.quorate.tools.pacemaker.cib.Resource.Kind;
import org.quorate.tools.pacemaker.output.Origin;

/** The resources of a CIB, and the names by which constraints can refer to them. */
public final class Resources {
    /** Cluster options of Pacemaker 1 that later became resource defaults. */
    private static final Map<String, String> OLD_DEFAULTS = Map.of("resource-stickiness", "default-resource-stickiness",
            "is-managed", "is-managed-default");
    /** A resource takes about as much memory as so many values. */
    private static final int ITEMS_PER_RESOURCE = 8;

    private final Cib cib;
    private final Values defaults;
    private final List<Resource> all = new ArrayList<>();
    private final Map<String, Resource> byId = new HashMap<>();
    private final Map<String, List<Resource>> byTemplate = new HashMap<>();

    /** Reads them. */
    public Resources(Cib cib) {
        this.cib = cib;
        var old = new HashMap<String, String>();
        OLD_DEFAULTS.forEach((name, property) -> cib.properties().get(property).ifPresent(v -> old.put(name, v)));
        this.defaults = cib.defaults("rsc_defaults").or(new Values(old, List.of()));
        cib.section("resources").stream().filter(element -> !element.name().equals("template"))
                .forEach(element -> read(element, Optional.empty()));
    }

    /** All of them in the order of the file, each before its children. */
    public List<Resource> all() {
        return Collections.unmodifiableList(all);
    }

    /** The resource with this id, or those that have this tag or template. */
    List<Resource> named(String id) {
        if (byId.containsKey(id)) {
            return List.of(byId.get(id));
        }
        Optional<Element> defined = cib.definition("tag", id);
        defined.ifPresent(tag -> cib.budget().steps(tag.children().size()));
        List<Resource> found = defined.map(tag -> tag.children("obj_ref")
                .flatMap(reference -> Stream.ofNullable(byId.get(reference.attribute("id", "")))).toList())
                .orElse(byTemplate.getOrDefault(id, List.of()));
        cib.budget().items(found.size());
        return found;
    }

    private void read(Element element, Optional<Resource> parent) {
        cib.budget().items(ITEMS_PER_RESOURCE);
        Kind kind = kind(element);
        var resource = Resource.create(Origin.of(element), kind, parent, settings(element, parent));
        all.add(resource);
        byId.putIfAbsent(resource.id(), resource);
        element.attribute("template").ifPresent(id -> byTemplate.computeIfAbsent(id, _ -> new ArrayList<>())
                .add(resource));
        if (kind != Kind.PRIMITIVE) {
            element.children().stream().filter(child -> kind(child) != Kind.BUNDLE || child.name().equals("bundle"))
                    .forEach(child -> read(child, Optional.of(resource)));
        }
    }

    private static Kind kind(Element element) {
        return switch (element.name()) {
            case "primitive" -> Kind.PRIMITIVE;
            case "group" -> Kind.GROUP;
            case "clone", "master", "master_slave" -> Kind.CLONE;
            default -> Kind.BUNDLE;
        };
    }

    private Resource.Settings settings(Element element, Optional<Resource> parent) {
        Optional<Element> template = element.attribute("template").flatMap(id -> cib.definition("template", id));
        List<Element> sources = Stream.concat(Stream.of(element), template.stream()).toList();
        Element typed = template.orElse(element);
        var agent = new Agent(typed.attribute("class", "").toLowerCase(Locale.ROOT), typed.attribute("provider", ""),
                typed.attribute("type", ""));

        Values parameters = values(sources, "instance_attributes");
        Values options = values(sources, "meta_attributes").asOptions();
        // Before Pacemaker 1.0, options were written among the parameters.
        Optional<String> oldRole = parameters.get("target_role").or(() -> parameters.get("target-role"));
        if (oldRole.isPresent()) {
            options = options.or(new Values(Map.of("target-role", oldRole.get()), List.of()));
        }
        if (element.name().startsWith("master")) {
            options = new Values(Map.of("promotable", "true"), List.of()).or(options);
        }
        Values inherited = options.or(parent.map(above -> above.settings().inherited()).orElse(defaults));
        Values given = parameters.or(parent.map(Resource::parameters).orElse(Values.NONE));
        parent.ifPresent(above -> above.parameters().all().values().forEach(cib.budget()::text));
        cib.budget().items(inherited.all().size() + inherited.conditional().size() + given.conditional().size());
        return new Resource.Settings(agent, options, inherited, given, values(sources, "utilization"),
                operations(sources), element.attribute("description"));
    }

    private Values values(List<Element> sources, String kind) {
        return sources.stream().map(source -> cib.values(source, kind)).reduce(Values::or).orElseThrow();
    }

    /** A resource's operation replaces all of its template's with the same name and role. */
    private List<Operation> operations(List<Element> sources) {
        var byKey = new LinkedHashMap<String, List<Operation>>();
        for (Element source : sources) {
            var own = new LinkedHashMap<String, List<Operation>>();
            source.children("operations").map(cib::resolved).flatMap(list -> list.children("op")).forEach(op ->
                    own.computeIfAbsent(op.attribute("name", "") + " " + Role.of(op.attribute("role", "")),
                            _ -> new ArrayList<>()).add(operation(op)));
            own.forEach(byKey::putIfAbsent);
        }
        return byKey.values().stream().flatMap(List::stream).toList();
    }

    private Operation operation(Element op) {
        cib.budget().items(1);
        var written = new LinkedHashMap<String, String>();
        op.attributes().forEach(attribute -> written.put(attribute.name(), attribute.value()));
        return new Operation(Origin.of(op), op.attribute("name", ""),
                new Values(written, List.of()).or(cib.values(op, "meta_attributes")).asOptions(),
                cib.values(op, "instance_attributes"));
    }
}
