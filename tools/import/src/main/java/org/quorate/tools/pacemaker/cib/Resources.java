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
import org.quorate.tools.pacemaker.output.Notes;

/** The resources of a CIB, and the names by which constraints can refer to them. */
public final class Resources {
    /** A resource takes about as much memory as so many values. */
    private static final int ITEMS_PER_RESOURCE = 8;

    private final Cib cib;
    private final List<String> pingHosts;
    private final Notes notes;
    private final Values defaults;
    private final List<Resource> all = new ArrayList<>();
    private final Map<String, List<Resource>> byId = new HashMap<>();
    private final Map<String, List<Resource>> byTemplate = new HashMap<>();

    /**
     * Reads them.
     *
     * @param nodes     the number of cluster nodes
     * @param pingHosts the hosts that pingd checks unless it names some
     */
    public Resources(Cib cib, int nodes, List<String> pingHosts, Notes notes) {
        this.cib = cib;
        this.pingHosts = pingHosts;
        this.notes = notes;
        // Pacemaker 1 had these two among the cluster options.
        this.defaults = cib.defaults("rsc_defaults")
                .or(cib.properties().only("default-resource-stickiness", "resource-stickiness"))
                .or(cib.properties().only("is-managed-default", "is-managed"));
        cib.section("resources", name -> !name.equals("template")).stream()
                .map(element -> read(element, Optional.empty()))
                .forEach(top -> Copies.of(top, nodes).ifPresentOrElse(copies -> addCopies(top, copies),
                        () -> top.subtree().forEach(this::add)));
    }

    /** A constraint names all instances by the id, and one of them by the id, a colon and its number. */
    private void addCopies(Resource clone, Copies copies) {
        List<Resource> originals = clone.subtree().toList();
        var instances = new ArrayList<List<Resource>>();
        for (int number = 0; number < copies.count(); number++) {
            cib.budget().items((long) ITEMS_PER_RESOURCE * originals.size());
            originals.forEach(one -> one.parameters().charge(cib.budget()));
            instances.add(clone.copy(copies, number, Optional.empty()).subtree().toList());
            for (int i = 0; i < originals.size(); i++) {
                Resource copy = instances.getLast().get(i);
                all.add(copy);
                byId.putIfAbsent(originals.get(i).id() + ":" + number, List.of(copy));
            }
        }
        for (int i = 0; i < originals.size(); i++) {
            int place = i;
            Resource original = originals.get(i);
            name(original, instances.stream().map(instance -> instance.get(place)).toList());
            notes.approximated(original.origin(), original.equals(clone) ? "each of its " + copies.count()
                    + " instances becomes a service, which starts independently, and never moves to balance nodes"
                    : "its instances are called " + original.id() + "-0 and so on, with a dash for the colon");
        }
    }

    private void add(Resource resource) {
        all.add(resource);
        name(resource, List.of(resource));
    }

    private void name(Resource written, List<Resource> meant) {
        byId.putIfAbsent(written.id(), meant);
        written.element().written().attribute("template")
                .ifPresent(id -> byTemplate.computeIfAbsent(id, _ -> new ArrayList<>()).addAll(meant));
    }

    /** All of them in the order of the file, each before its children. */
    public List<Resource> all() {
        return Collections.unmodifiableList(all);
    }

    /** The resource with this id, or those that have this tag or template. */
    List<Resource> named(String id) {
        if (byId.containsKey(id)) {
            cib.budget().items(byId.get(id).size() - 1);
            return byId.get(id);
        }
        Optional<Part> defined = cib.definition("tag", id);
        defined.ifPresent(tag -> cib.budget().steps(tag.content().size()));
        List<Resource> found = defined.map(tag -> tag.children("obj_ref")
                .flatMap(reference -> byId.getOrDefault(reference.attribute("id", ""), List.of()).stream()).toList())
                .orElse(byTemplate.getOrDefault(id, List.of()));
        cib.budget().items(found.size());
        return found;
    }

    private Resource read(Part element, Optional<Resource> parent) {
        cib.budget().items(ITEMS_PER_RESOURCE);
        Kind kind = kind(element.name());
        var resource = Resource.create(element, kind, parent, settings(element, parent));
        if (kind != Kind.PRIMITIVE) {
            element.children(Resources::isResource).forEach(child -> read(child, Optional.of(resource)));
        }
        return resource;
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
        if (HeartbeatScripts.isWrapper(agent, parameters)) {
            notes.approximated(element.origin(), "the OCF agent " + agent.type() + " replaces Heartbeat's script, and"
                    + " gets its arguments by name");
            parameters = HeartbeatScripts.named(agent, parameters);
            agent = new Agent("ocf", "heartbeat", agent.type());
        }
        // Before Pacemaker 1.0, options were written among the parameters.
        Values options = values(sources, "meta_attributes").asOptions()
                .or(parameters.only("target_role", "target-role")).or(parameters.only("target-role", "target-role"));
        if (element.name().startsWith("master")) {
            options = Values.of(Map.of("promotable", "true")).or(options);
        }
        Values inherited = options.or(parent.map(above -> above.settings().inherited()).orElse(defaults));
        Values given = parameters.or(parent.map(Resource::parameters).orElse(Values.NONE));
        if (agent.isOcf("pingd") && !pingHosts.isEmpty()) {
            given = given.or(Values.of(Map.of("host_list", String.join(" ", pingHosts))));
        }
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
