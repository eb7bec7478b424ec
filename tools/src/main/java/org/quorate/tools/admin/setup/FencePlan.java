package org.quorate.tools.admin.setup;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.edit.NewElement;

/**
 * The fence devices of a new cluster.
 *
 * @param methods the alternatives in their order, each with the devices that must all switch the node off
 */
record FencePlan(List<Device> devices, List<List<Device>> methods) {
    static final FencePlan NONE = new FencePlan(List.of(), List.of());
    static final String NO_AGENT = "none";

    private static final Pattern AGENT = Pattern.compile("(?:([\\w-]+)=)?(.*)", Pattern.DOTALL);
    private static final Pattern OPTION =
            Pattern.compile("(?:([\\w-]+)/)?(?:([^=]+):)?([A-Za-z_][\\w-]*)=(\\P{Cntrl}*)");

    /**
     * One device.
     *
     * @param shared  the agent's parameters for all nodes
     * @param perNode the parameters that select one node, such as its plug or its board's address
     */
    record Device(String name, String agent, Map<String, String> shared, Map<String, Map<String, String>> perNode) {
        private static Device of(String text, List<String> nodes) {
            var parts = AGENT.matcher(text);
            require(parts.matches() && !parts.group(2).isEmpty(), "a fence agent is not [DEVICE=]AGENT");
            var perNode = new TreeMap<String, Map<String, String>>();
            nodes.forEach(node -> perNode.put(node, new TreeMap<>()));
            return new Device(Objects.requireNonNullElse(parts.group(1), "power"), parts.group(2), new TreeMap<>(),
                    perNode);
        }

        private NewElement element(String tag, Map<String, String> parameters) {
            var element = NewElement.of(tag).with("name", name);
            for (var parameter : parameters.entrySet()) {
                element = element.with(parameter.getKey(), parameter.getValue());
            }
            return element;
        }
    }

    /** One device, which must tell the nodes apart. */
    static FencePlan parse(String agent, List<String> options, List<String> nodes) {
        return parse(List.of(agent), options, List.of(), nodes).requireDistinctTargets();
    }

    /**
     * Reads agents of the form {@code [DEVICE=]AGENT}, options of the form {@code [DEVICE/][NODE:]KEY=VALUE}, and
     * methods of the form {@code DEVICE[,DEVICE...]}. Messages never quote a value, which may be a password.
     */
    static FencePlan parse(List<String> agents, List<String> options, List<String> methods, List<String> nodes) {
        if (agents.contains(NO_AGENT)) {
            require(options.isEmpty() && methods.isEmpty() && agents.size() == 1,
                    "the fence agent none takes no options");
            return NONE;
        }
        var devices = agents.stream().map(agent -> Device.of(agent, nodes)).toList();
        require(devices.stream().map(Device::name).distinct().count() == devices.size(),
                "give each fence device its own name, as in -a board=fence_ipmilan");
        options.forEach(option -> add(option, options.indexOf(option) + 1, devices));
        // There is no safe guess: as alternatives, the first of two power supplies would succeed while the node runs.
        var chosen = methods.isEmpty() && devices.size() == 1 ? List.of(devices) : methods.stream().distinct()
                .map(method -> Stream.of(method.split(",", -1)).map(name -> named(name.strip(), devices)).toList())
                .toList();
        for (var device : devices) {
            require(chosen.stream().anyMatch(method -> method.contains(device)), "the fence device " + device.name()
                    + " is in no method; give --fence-method for each alternative, with all power supplies in one");
        }
        return new FencePlan(devices, chosen);
    }

    private static void add(String option, int number, List<Device> devices) {
        var parts = OPTION.matcher(option);
        require(parts.matches(), "fence option " + number + " is not [NODE:]KEY=VALUE");
        var device = parts.group(1) == null ? devices.getFirst() : named(parts.group(1), devices);
        String node = parts.group(2);
        String key = parts.group(3);
        require(node == null || device.perNode().containsKey(node),
                "fence option " + key + ": " + node + " is not a node");
        require(!List.of("name", "agent").contains(key), key + " is not a parameter of a fence agent");
        require((node == null ? device.shared() : device.perNode().get(node)).put(key, parts.group(4)) == null,
                "fence option " + key + " is given twice");
    }

    private static Device named(String name, List<Device> devices) {
        return devices.stream().filter(device -> device.name().equals(name)).findFirst().orElseThrow(() ->
                new IllegalArgumentException("there is no fence device '" + name + "'; the devices are "
                        + devices.stream().map(Device::name).collect(Collectors.joining(", "))));
    }

    /** This plan, if each device has other parameters for each node. */
    FencePlan requireDistinctTargets() {
        for (var device : devices) {
            device.perNode().forEach((node, own) -> require(Collections.frequency(device.perNode().values(), own) == 1,
                    "the fence device cannot tell " + node + " from another node; give each its own option, such as "
                            + (devices.size() == 1 ? "" : device.name() + "/") + node + ":plug=1"));
        }
        return this;
    }

    /** The element {@code fencedevices}. */
    NewElement definitions() {
        return new NewElement("fencedevices", List.of(), devices.stream()
                .map(device -> device.element("fencedevice", device.shared()).with("agent", device.agent())).toList());
    }

    /** A node's element {@code fence}. */
    NewElement fence(String node) {
        return new NewElement("fence", List.of(), methods.stream().map(method -> method(method, node)).toList());
    }

    /** All devices of a method switch off before any switches on, unless the user has given actions. */
    private static NewElement method(List<Device> used, String node) {
        var uses = used.stream().map(device -> device.element("device", device.perNode().get(node))).toList();
        boolean asGiven = used.size() == 1 || used.stream().anyMatch(device ->
                device.shared().containsKey("action") || device.perNode().get(node).containsKey("action"));
        return new NewElement("method", List.of(), asGiven ? uses : Stream.of("off", "on")
                .flatMap(action -> uses.stream().map(use -> use.with("action", action))).toList())
                .with("name", used.stream().map(Device::name).collect(Collectors.joining("-")));
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
