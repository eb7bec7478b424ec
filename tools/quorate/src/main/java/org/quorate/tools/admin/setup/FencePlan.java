package org.quorate.tools.admin.setup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.edit.NewElement;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.xml.Setting;
import org.quorate.fencing.AgentMetadata;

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
    record Device(String name, String agent, AgentMetadata metadata, Map<String, String> shared,
            Map<String, Map<String, String>> perNode) {
        private static Device of(String text, boolean alone, List<String> nodes,
                Function<String, Optional<AgentMetadata>> metadata) {
            var parts = AGENT.matcher(text);
            require(parts.matches() && !parts.group(2).isEmpty(), "a fence agent is not [DEVICE=]AGENT");
            String agent = parts.group(2);
            var perNode = new TreeMap<String, Map<String, String>>();
            nodes.forEach(node -> perNode.put(node, new TreeMap<>()));
            return new Device(Objects.requireNonNullElse(parts.group(1),
                    !alone && kindOf(agent).onlyListens() ? "kdump" : "power"), agent,
                    metadata.apply(agent).orElse(AgentMetadata.NONE), new TreeMap<>(), perNode);
        }

        /** Whether only its metadata shows that it cuts access, so that cluster.conf must say so by unfencing. */
        private boolean isUnknownStorage() {
            return !kindOf(agent).leavesRunning() && !kindOf(agent).switchesPower() && metadata.onlyCutsAccess();
        }

        /** A fenced node would return with its key removed, or its port closed. */
        private boolean needsUnfencing() {
            return kindOf(agent).leavesRunning() || isUnknownStorage();
        }

        private boolean onlyListens() {
            return kindOf(agent).onlyListens();
        }

        private boolean leavesRunning() {
            var settings = Stream.concat(Stream.of(shared), perNode.values().stream())
                    .flatMap(parameters -> parameters.entrySet().stream())
                    .map(parameter -> new Setting(parameter.getKey(), parameter.getValue())).toList();
            return isUnknownStorage() || new FenceDevice(name, agent, settings, List.of()).onlyCutsAccess(List.of());
        }

        /** Whether it is to switch on again. A device that has cut the storage would let the node back in. */
        private boolean cyclesPower() {
            return !onlyListens() && !leavesRunning() && (metadata.canSwitch() || !metadata.isKnown());
        }

        private NewElement element(String tag, Map<String, String> parameters) {
            var element = NewElement.of(tag).with("name", name);
            for (var parameter : parameters.entrySet()) {
                element = element.with(parameter.getKey(), parameter.getValue());
            }
            return element;
        }
    }

    /** Whether a text has the form of an option. */
    static boolean isOption(String text) {
        return OPTION.matcher(text).matches();
    }

    /** A device without parameters, which tells what is known of its agent. */
    static FenceDevice kindOf(String agent) {
        return new FenceDevice("", agent, List.of(), List.of());
    }

    /**
     * Reads agents of the form {@code [DEVICE=]AGENT}, options of the form {@code [DEVICE/][NODE:]KEY=VALUE}, and
     * methods of the form {@code DEVICE[,DEVICE...]}. Messages never quote a value, which may be a password.
     *
     * @param metadata of an agent by its name; empty if it is not installed here
     */
    static FencePlan parse(List<String> agents, List<String> options, List<String> methods, List<String> nodes,
            Function<String, Optional<AgentMetadata>> metadata) {
        if (agents.contains(NO_AGENT)) {
            require(options.isEmpty() && methods.isEmpty() && agents.size() == 1,
                    "the fence agent none takes no options");
            return NONE;
        }
        var devices = agents.stream().map(agent -> Device.of(agent, agents.size() == 1, nodes, metadata)).toList();
        require(devices.stream().map(Device::name).distinct().count() == devices.size(),
                "give each fence device its own name, as in -a board=fence_ipmilan");
        options.forEach(option -> add(option, options.indexOf(option) + 1, devices));
        var chosen = methods.isEmpty() ? obviousMethods(devices) : methods.stream().distinct()
                .map(method -> Stream.of(method.split(",", -1)).map(name -> named(name.strip(), devices)).toList())
                .toList();
        for (var device : devices) {
            require(chosen.stream().anyMatch(method -> method.contains(device)), "the fence device " + device.name()
                    + " is in no method; give --fence-method for each alternative, with all power supplies in one");
        }
        return new FencePlan(devices, chosen);
    }

    /** There is no safe guess for two that switch: as an alternative, one power supply would leave the node running. */
    private static List<List<Device>> obviousMethods(List<Device> devices) {
        return devices.stream().filter(device -> !device.onlyListens()).count() > 1 ? List.of() : devices.stream()
                .sorted(Comparator.comparing(device -> !device.onlyListens())).map(List::of).toList();
    }

    private static void add(String option, int number, List<Device> devices) {
        var parts = OPTION.matcher(option);
        require(parts.matches(), "fence option " + number + " is not [NODE:]KEY=VALUE");
        String node = parts.group(2);
        String key = parts.group(3);
        // The login, the address and the port are meant for the board, even if fence_kdump stands before it.
        var device = parts.group(1) != null ? named(parts.group(1), devices) : devices.stream()
                .filter(one -> !one.onlyListens()).findFirst().orElse(devices.getFirst());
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

    /** The metadata of an agent of this plan. */
    Optional<AgentMetadata> metadata(String agent) {
        return devices.stream().filter(device -> device.agent().equals(agent)).map(Device::metadata).findFirst();
    }

    /** The devices of the methods that only cut a node off, and so need a watchdog that ends its services. */
    List<Device> storageDevices() {
        return methods.stream().filter(method -> method.stream().anyMatch(Device::leavesRunning) && method.stream()
                        .allMatch(device -> device.leavesRunning() || kindOf(device.agent()).isHeuristic()))
                .flatMap(List::stream).toList();
    }

    /** The element {@code fencedevices}. */
    NewElement definitions() {
        return new NewElement("fencedevices", List.of(), devices.stream()
                .map(device -> device.element("fencedevice", device.shared()).with("agent", device.agent())).toList());
    }

    /** A node's element {@code fence}, and {@code unfence} if a device needs that. */
    List<NewElement> sections(String node) {
        var unfence = devices.stream().filter(Device::needsUnfencing).map(device -> {
            var parameters = new TreeMap<>(device.perNode().get(node));
            parameters.put("action", "on");
            return device.element("device", parameters);
        }).toList();
        return Stream.of(new NewElement("fence", List.of(), methods.stream().map(one -> method(one, node)).toList()),
                new NewElement("unfence", List.of(), unfence)).filter(one -> !one.children().isEmpty()).toList();
    }

    /** All devices of a method switch off before any switches on, unless the user has given actions. */
    private static NewElement method(List<Device> used, String node) {
        boolean asGiven = used.size() == 1 || used.stream().anyMatch(device ->
                device.shared().containsKey("action") || device.perNode().get(node).containsKey("action"));
        var uses = new ArrayList<NewElement>();
        var onAgain = new ArrayList<NewElement>();
        for (var device : used) {
            var use = device.element("device", device.perNode().get(node));
            if (asGiven || !device.cyclesPower()) {
                uses.add(use);
            } else {
                uses.add(use.with("action", "off"));
                onAgain.add(use.with("action", "on"));
            }
        }
        uses.addAll(onAgain);
        return new NewElement("method", List.of(), uses)
                .with("name", used.stream().map(Device::name).collect(Collectors.joining("-")));
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
