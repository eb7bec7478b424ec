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
import org.quorate.tools.pacemaker.cib.Resource.Kind;

/** The resources of a CIB, and the names by which constraints can refer to them. */
public final class Resources {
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
        // Pacemaker 1 had these two among the cluster options.
        this.defaults = cib.defaults("rsc_defaults")
                .or(cib.properties().only("default-resource-stickiness", "resource-stickiness"))
                .or(cib.properties().only("is-managed-default", "is-managed"));
        cib.section("resources", name -> !name.equals("template")).forEach(element -> read(element, Optional.empty()));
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
        Optional<Part> defined = cib.definition("tag", id);
        defined.ifPresent(tag -> cib.budget().steps(tag.content().size()));
        List<Resource> found = defined.map(tag -> tag.children("obj_ref")
                .flatMap(reference -> Stream.ofNullable(byId.get(reference.attribute("id", "")))).toList())
                .orElse(byTemplate.getOrDefault(id, List.of()));
        cib.budget().items(found.size());
        return found;
    }

    private void read(Part element, Optional<Resource> parent) {
        cib.budget().items(ITEMS_PER_RESOURCE);
        Kind kind = kind(element.name());
        var resource = Resource.create(element, kind, parent, settings(element, parent));
        all.add(resource);
        byId.putIfAbsent(resource.id(), resource);
        element.written().attribute("template").ifPresent(id -> byTemplate.computeIfAbsent(id, _ -> new ArrayList<>())
                .add(resource));
        if (kind != Kind.PRIMITIVE) {
            element.children(Resources::isResource).forEach(child -> read(child, Optional.of(resource)));
        }
    }

    static boolean isResource(String element) {
        return kind(element) != Kind.BUNDLE || element.equals("bundle");
    }

    private static Kind kind(String element) {
        return switch (element) {
            case "primitive" -> Kind.PRIMITIVE;
            case "group" -> Kind.GROUP;
            case "clone", "master", "master_slave" -> Kind.CLONE;
            default -> Kind.BUNDLE;
        };
    }

    private Resource.Settings settings(Part element, Optional<Resource> parent) {
        Optional<Part> template = element.attribute("template", id -> cib.definition("template", id));
        List<Part> sources = Stream.concat(Stream.of(element), template.stream()).toList();
        Part typed = template.orElse(element);
        var agent = kind(element.name()) != Kind.PRIMITIVE ? new Agent("", "", "")
                : new Agent(typed.attribute("class", "").toLowerCase(Locale.ROOT), typed.attribute("provider", ""),
                        typed.attribute("type", ""));

        Values parameters = values(sources, "instance_attributes");
        // Before Pacemaker 1.0, options were written among the parameters.
        Values options = values(sources, "meta_attributes").asOptions()
                .or(parameters.only("target_role", "target-role")).or(parameters.only("target-role", "target-role"));
        if (element.name().startsWith("master")) {
            options = Values.of(Map.of("promotable", "true")).or(options);
        }
        Values inherited = options.or(parent.map(above -> above.settings().inherited()).orElse(defaults));
        Values given = parameters.or(parent.map(Resource::parameters).orElse(Values.NONE));
        parent.ifPresent(above -> above.parameters().charge(cib.budget()));
        cib.budget().items(inherited.names().size());
        return new Resource.Settings(agent, options, inherited, given, values(sources, "utilization"),
                operations(sources));
    }

    private Values values(List<Part> sources, String kind) {
        return sources.stream().map(source -> cib.values(source, kind)).reduce(Values::or).orElseThrow();
    }

    /** A resource's operation replaces all of its template's with the same name and role. */
    private List<Operation> operations(List<Part> sources) {
        var byKey = new LinkedHashMap<String, List<Operation>>();
        for (Part source : sources) {
            var own = new LinkedHashMap<String, List<Operation>>();
            source.children("operations").map(cib::resolved).flatMap(list -> list.content().stream())
                    .filter(op -> op.name().equals("op")).map(this::operation).forEach(op -> own.computeIfAbsent(
                            op.name() + " " + Role.of(op.element().written().attribute("role", "")),
                            _ -> new ArrayList<>()).add(op));
            own.forEach(byKey::putIfAbsent);
        }
        return byKey.values().stream().flatMap(List::stream).toList();
    }

    /** An operation stays unread until one of its options is asked for. */
    private Operation operation(Part op) {
        cib.budget().items(1);
        var written = new LinkedHashMap<String, Values.Value>();
        op.written().attributes().forEach(attribute -> written.put(attribute.name(), new Values.Value(attribute.value(),
                List.of(() -> op.attribute("name"), () -> op.attribute(attribute.name())))));
        return new Operation(op, op.written().attribute("name", ""),
                new Values(written, false).or(cib.values(op, "meta_attributes")).asOptions(),
                cib.values(op, "instance_attributes"));
    }
}
