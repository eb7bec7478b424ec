package org.quorate.rgmanager.core.tree;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.agents.OcfName;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.rule.ConfigPath;
import org.quorate.rgmanager.core.rule.Diagnostic;
import org.quorate.rgmanager.core.rule.ResourceRules;

/** All resources: those of the {@code resources} block, type by type, then those defined where they are used. */
public final class ResourceList {
    /** Only appended to, because {@link #taken} holds positions in it. */
    private final List<Resource> resources = new ArrayList<>();
    /** Which resource has a primary or unique value, by type, attribute and value: no later one may have it too. */
    private final Map<String, Integer> taken = new LinkedHashMap<>();
    /** By the value of their primary attribute, in the order of {@link #resources}. */
    private final Map<String, List<Resource>> byPrimary = new LinkedHashMap<>();
    /** The resources by the values of attributes that are both unique and required. */
    private final Map<String, List<Resource>> byUnique = new LinkedHashMap<>();

    /** In the order in which they were stored. */
    public List<Resource> all() {
        return Collections.unmodifiableList(resources);
    }

    /** Reads the {@code resources} block: of each type up to the first entry that is missing or invalid. */
    void read(ResourceRules rules, ConfigPath block, List<Diagnostic> messages) {
        rules.all().forEach(rule -> read(rules, rule.type(), block, messages));
        read(rules, OcfName.ELEMENT, block, messages);
    }

    private void read(ResourceRules rules, String type, ConfigPath block, List<Diagnostic> messages) {
        for (ConfigPath place : block.eachChild(type)) {
            Optional<Resource> entry = entry(rules, place, messages);
            if (entry.isEmpty()) {
                return;
            }
            store(entry.get(), messages);
        }
    }

    private static Optional<Resource> entry(ResourceRules rules, ConfigPath place, List<Diagnostic> messages) {
        return rules.of(place).flatMap(rule -> Definition.read(rule, place, false, messages));
    }

    /**
     * Takes a resource, unless an earlier one of its type has a value that must be its own.
     *
     * <p>One that an OCF agent runs stays where another has a value that its agent wants for itself: a node that
     * cannot ask the agent would have it too, and trees must not differ by that. It is not started.
     */
    boolean store(Resource resource, List<Diagnostic> messages) {
        boolean ocf = resource.rule().api() == AgentApi.OCF;
        Optional<ResourceAttribute> collision =
                collision(resource, a -> a.rule().primary() || a.rule().unique() && !ocf);
        if (collision.isPresent()) {
            ResourceAttribute attribute = collision.get();
            messages.add(Diagnostic.output("Error: " + (attribute.rule().primary() ? "Primary" : "Unique")
                    + " attribute collision. type=" + resource.type() + " attr=" + attribute.name()
                    + " value=" + attribute.value()));
            messages.add(Diagnostic.output("Error storing " + resource.type() + " resource"));
            return false;
        }
        List<String> together = resource.rule().groups().stream()
                .flatMap(group -> group.of(resource::property).stream()).toList();
        together.stream().filter(values -> taken.containsKey(key(resource, values))).findFirst()
                .ifPresent(values -> refuse(resource, values, messages));
        int position = resources.size();
        resources.add(resource);
        index(byPrimary, resource, a -> a.rule().primary());
        index(byUnique, resource, a -> a.rule().unique() && a.rule().required());
        resource.attributes().stream().filter(a -> !a.inherited() && (a.rule().primary() || a.rule().unique()))
                .forEach(a -> taken.putIfAbsent(key(resource, a), position));
        together.forEach(values -> taken.putIfAbsent(key(resource, values), position));
        return true;
    }

    /** The attribute that an earlier resource has the value of; of several the one with the earliest resource. */
    private Optional<ResourceAttribute> collision(Resource resource, Predicate<ResourceAttribute> own) {
        return resource.attributes().stream().filter(own).filter(a -> taken.containsKey(key(resource, a)))
                .min(Comparator.comparing(a -> taken.get(key(resource, a))));
    }

    private void refuse(Resource resource, String values, List<Diagnostic> messages) {
        String why = "its " + values + " is already used by "
                + resources.get(taken.get(key(resource, values))).fullName() + ", and its agent requires it to be"
                + " unique; change one of them";
        resource.refuse(why);
        messages.add(Diagnostic.output(resource.fullName() + " is refused: " + why));
    }

    /** All that OCF agents run is of one type, so names are; what else is unique is so to one agent. */
    private static String key(Resource resource, ResourceAttribute attribute) {
        return resource.type() + (attribute.rule().primary() ? "" : "\n" + resource.rule().agent())
                + "\n" + attribute.name() + "\n" + attribute.value();
    }

    private static String key(Resource resource, String values) {
        return resource.type() + "\n" + resource.rule().agent() + "\n" + values;
    }

    /** The resource of a type whose primary attribute has this value. */
    public Optional<Resource> find(String type, String name) {
        return first(byPrimary, type, name);
    }

    /** What {@code ref} means: a primary value, else that of any attribute which is both unique and required. */
    public Optional<Resource> refer(String type, String text) {
        return find(type, text).or(() -> first(byUnique, type, text));
    }

    private static void index(Map<String, List<Resource>> index, Resource resource, Predicate<ResourceAttribute> by) {
        resource.attributes().stream().filter(by)
                .forEach(a -> index.computeIfAbsent(a.value(), _ -> new ArrayList<>()).add(resource));
    }

    private static Optional<Resource> first(Map<String, List<Resource>> index, String type, String value) {
        return index.getOrDefault(value, List.of()).stream().filter(r -> r.type().equalsIgnoreCase(type)).findFirst();
    }
}
