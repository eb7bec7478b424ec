package org.quorate.tools.pacemaker.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.tools.pacemaker.cib.Cib;
import org.quorate.tools.pacemaker.cib.Constraint;
import org.quorate.tools.pacemaker.cib.Part;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Rule;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Origin;
import org.quorate.tools.pacemaker.output.Tag;

/** The fence methods of each node: its fencing levels, or else one method for each device that can fence it. */
final class Fencing {
    /** The subject of notes that stand above {@code fencedevices}. */
    static final String SUBJECT = "fencing";
    /** Of methods for a node, and of devices in a method. */
    private static final int MOST = 8;

    private final Cib cib;
    private final List<Node> nodes;
    private final FenceDevices devices;
    private final Notes notes;
    /** By the node's name; a node without methods has no entry. */
    private final Map<String, List<Method>> methods = new HashMap<>();
    /** The rules that keep each resource away from nodes. */
    private final Map<Resource, List<Rule>> bans = new HashMap<>();
    /** What is left of a level that is not converted. One of two power supplies does not fence a node. */
    private final Set<Use> insufficient = new HashSet<>();

    private record Method(String name, List<FenceDevice> devices) {}

    private record Use(Node node, FenceDevice device) {}

    Fencing(Cib cib, List<Node> nodes, FenceDevices devices, List<Constraint> constraints, Notes notes) {
        this.cib = cib;
        this.nodes = nodes;
        this.devices = devices;
        this.notes = notes;
        for (Constraint constraint : constraints) {
            if (constraint instanceof Constraint.Location location && location.rule().score() < 0
                    && location.rule().isEvaluable()) {
                bans.computeIfAbsent(location.resource(), _ -> new ArrayList<>()).add(location.rule());
            }
        }
        cib.section("fencing-topology", "fencing-level"::equals).stream()
                .collect(Collectors.groupingBy(level -> level.number("index").orElse(0), TreeMap::new,
                        Collectors.toList())).values().forEach(levels -> levels.forEach(this::level));
        Set<String> withLevels = Set.copyOf(methods.keySet());
        Set<FenceDevice> inLevels = new HashSet<>();
        methods.values().forEach(list -> list.forEach(method -> inLevels.addAll(method.devices())));
        devices.enabled().stream().sorted(Comparator.comparing(device -> !device.waitsForDump()))
                .forEach(device -> assign(device, withLevels, inLevels.contains(device)));
        refuseSharedTargets();
    }

    private void level(Part level) {
        var origin = level.origin();
        Notes general = notes.about(SUBJECT);
        List<String> ids = Stream.of(level.attribute("devices", "").split(",", -1)).map(String::strip).toList();
        List<FenceDevice> used = ids.stream().flatMap(id -> devices.enabled(id).stream()).toList();
        cib.budget().steps(nodes.size());
        List<Node> targets = nodes.stream().filter(target(level)).toList();
        if (targets.isEmpty()) {
            general.ignored(origin, "its target is no cluster node");
        } else if (used.size() < ids.size()) {
            general.ignored(origin, "one of its devices is missing, disabled or replaced by the watchdog");
            if (ids.stream().anyMatch(id -> devices.enabled(id).isEmpty() && !devices.switchesNothing(id))) {
                targets.forEach(node -> used.forEach(device -> insufficient.add(new Use(node, device))));
            }
        } else if (used.size() > MOST || used.stream().allMatch(FenceDevice::onlyAssists)) {
            general.leftOut(origin, "a method has at most " + MOST + " devices, and one must switch the node off");
            targets.forEach(node -> used.forEach(device -> insufficient.add(new Use(node, device))));
        } else {
            targets.forEach(node -> add(node, new Method(origin.id(), used), origin));
        }
    }

    private Predicate<Node> target(Part level) {
        if (level.attribute("target-pattern").isPresent()) {
            Predicate<String> test = cib.pattern(level.attribute("target-pattern", "")).orElse(_ -> false);
            return node -> test.test(node.name());
        }
        if (level.attribute("target-attribute").isPresent()) {
            String value = level.attribute("target-value", "");
            return node -> node.attributes().get(level.attribute("target-attribute", "")).filter(value::equals)
                    .isPresent();
        }
        String target = level.attribute("target", "");
        return node -> node.name().equalsIgnoreCase(target);
    }

    /** Pacemaker asks a device without a list which nodes it can fence. That is not possible here. */
    private void assign(FenceDevice device, Set<String> withLevels, boolean inLevel) {
        Origin origin = device.resource().origin();
        Notes own = notes.about(device.resource());
        cib.budget().steps(nodes.size());
        List<Node> targets = nodes;
        if (device.listsNodes()) {
            targets = nodes.stream().filter(device::lists).toList();
        } else if (device.hasOneTarget()) {
            targets = inLevel ? List.of() : guessTarget(device);
        }
        List<Node> open = targets.stream().filter(node -> !withLevels.contains(node.name()) && !device.onlyAssists()
                && !insufficient.contains(new Use(node, device))).toList();
        open.forEach(node -> add(node, new Method(device.name(), List.of(device)), origin));
        if (open.isEmpty() && !inLevel) {
            boolean unknown = device.hasOneTarget() && !device.listsNodes() && targets.isEmpty();
            own.dropped(origin, unknown, unknown ? "the CIB does not say which node it switches off; add it to a method"
                    + " of that node" : "no node's method uses it, because it would not be chosen for any");
        } else if (!open.isEmpty() && !device.listsNodes()) {
            own.approximated(origin, "it has no list of nodes, and is assumed to fence "
                    + (device.hasOneTarget() ? open.getFirst().name() : "each node by its name")
                    + "; verify that with fence_node");
        }
    }

    /** The node that its plug is named after, or else the only node that it is kept away from. */
    private List<Node> guessTarget(FenceDevice device) {
        List<Node> found = nodes.stream()
                .filter(node -> device.fixedPlug().filter(node.name()::equalsIgnoreCase).isPresent()).toList();
        if (found.isEmpty()) {
            List<Rule> rules = bans.getOrDefault(device.resource(), List.of());
            found = nodes.stream().filter(node -> rules.stream().anyMatch(rule ->
                    rule.score(name -> node.attribute(name, cib.properties())).isPresent())).toList();
        }
        return found.size() == 1 ? found : List.of();
    }

    private void add(Node node, Method method, Origin origin) {
        List<Method> list = methods.computeIfAbsent(node.name(), _ -> new ArrayList<>());
        if (list.size() < MOST) {
            list.add(method);
        } else {
            notes.about(SUBJECT).ignored(origin, "it is not used for nodes that have " + MOST + " methods already");
        }
    }

    /** Fencing one node would switch off another and report success, and its services would then run twice. */
    private void refuseSharedTargets() {
        var users = new LinkedHashMap<FenceDevice, Set<String>>();
        nodes.forEach(node -> methods(node).forEach(method -> method.devices().stream()
                .filter(FenceDevice::hasOneTarget)
                .forEach(device -> users.computeIfAbsent(device, _ -> new HashSet<>()).add(node.name()))));
        users.values().removeIf(names -> names.size() == 1);
        users.keySet().forEach(device -> notes.about(device.resource()).leftOut(device.resource().origin(),
                "it switches off one machine, but is given for several nodes; add it to a method of the right one"));
        methods.values().forEach(list -> list.removeIf(method -> method.devices().stream()
                .anyMatch(users::containsKey)));
    }

    private List<Method> methods(Node node) {
        return methods.getOrDefault(node.name(), List.of());
    }

    /** The devices of each method that cuts a node off. Waiting for a crash dump helps only after a crash. */
    List<List<FenceDevice>> switchingMethods(Node node) {
        return methods(node).stream().map(Method::devices)
                .filter(used -> !used.stream().allMatch(device -> device.waitsForDump() || device.onlyAssists()))
                .toList();
    }

    /** The nodes that no device cuts off. */
    List<String> unfenced() {
        return nodes.stream().filter(node -> switchingMethods(node).isEmpty()).map(Node::name).toList();
    }

    /** The nodes whose methods all leave them running. */
    List<String> leftRunning() {
        return nodes.stream().filter(node -> !switchingMethods(node).isEmpty()
                && switchingMethods(node).stream().allMatch(Fencing::leavesRunning)).map(Node::name).toList();
    }

    /** Whether each node has methods that leave it running, and all of those remove its key from the disks. */
    boolean isByReservations() {
        return nodes.stream().map(node -> switchingMethods(node).stream().filter(Fencing::leavesRunning)
                        .flatMap(List::stream).toList())
                .allMatch(used -> !used.isEmpty() && used.stream().allMatch(FenceDevice::removesKey));
    }

    private static boolean leavesRunning(List<FenceDevice> method) {
        return method.stream().allMatch(device -> device.onlyCutsAccess() || device.onlyAssists());
    }

    /** Gives a {@code clusternode} its {@code fence} and {@code unfence}. */
    void addTo(Node node, Tag element) {
        var fence = new Tag("fence");
        for (Method method : methods(node)) {
            var tag = new Tag("method").set("name", method.name());
            method.devices().forEach(device -> tag.add(device.use(node, device.action())));
            fence.add(tag);
        }
        var unfence = new Tag("unfence");
        methods(node).stream().flatMap(method -> method.devices().stream()).filter(FenceDevice::unfences).distinct()
                .forEach(device -> unfence.add(device.use(node, "on")));
        element.addUnlessEmpty(fence).addUnlessEmpty(unfence);
    }
}
