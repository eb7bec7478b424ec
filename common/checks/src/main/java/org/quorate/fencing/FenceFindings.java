package org.quorate.fencing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.config.fence.PacemakerRedirect;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Problems;

/** Warnings about fence methods that would hit the wrong node, or would not work. */
public final class FenceFindings {
    /** Their metadata requires a plug, but they work without one. */
    private static final Set<String> PLUG_IS_OPTIONAL = Set.of("fence_amt", "fence_amt_ws", "fence_drac5",
            "fence_dummy", "fence_mpath", "fence_openstack", "fence_scsi");

    private FenceFindings() {}

    /** One {@code device} element of a node's fence method. */
    private record Use(String node, FenceDevice device, Element element) {
        String subject() {
            return "device " + Problem.quoted(device.name()) + " of clusternode " + Problem.quoted(node);
        }
    }

    private record Reach(Use use, FenceTarget target) {}

    /**
     * Two nodes with one target, required parameters that are missing, and a file that leaves fencing to Pacemaker.
     *
     * @param metadata of an agent by its name in cluster.conf; empty if it is not installed here
     */
    public static List<Problem> faults(ClusterConfig config, Function<String, Optional<AgentMetadata>> metadata) {
        var problems = new Problems();
        var agents = new HashMap<String, AgentMetadata>();
        var reached = new HashMap<FenceTarget.Place, List<Reach>>();
        for (var use : uses(config)) {
            var agent = agents.computeIfAbsent(use.device().agent(),
                    name -> metadata.apply(name).orElse(AgentMetadata.NONE));
            var missing = missing(use.device(), agent);
            if (missing.isEmpty()) {
                FenceTarget.of(use.device(), use.node(), agent)
                        .forEach(target -> reach(new Reach(use, target), reached, problems));
            } else {
                problems.warning(use.element(), "fence-parameter-missing", use.subject() + " lacks "
                        + String.join(", ", missing) + ", which " + use.device().agentName() + " requires",
                        "set it on the device or its fencedevice, or this method cannot fence the node");
            }
        }
        return Problems.inOrder(
                Stream.concat(PacemakerRedirect.warning(config.root()).stream(), problems.inOrder().stream()));
    }

    /**
     * The methods that are {@link UndeclaredStorage}. A running cluster reports those as devices that fail their test.
     *
     * @param metadata as for {@link #faults}
     */
    public static List<Problem> undeclaredStorage(ClusterConfig config,
            Function<String, Optional<AgentMetadata>> metadata) {
        var problems = new Problems();
        var agents = new HashMap<String, AgentMetadata>();
        Function<FenceDevice, AgentMetadata> described = device -> agents.computeIfAbsent(device.agent(),
                name -> metadata.apply(name).orElse(AgentMetadata.NONE));
        for (var use : uses(config)) {
            if (described.apply(use.device()).onlyCutsAccess() && config.node(use.node()).filter(node -> node.methods()
                    .stream().map(FenceMethod::devices).filter(use.device()::isAmong)
                    .anyMatch(all -> UndeclaredStorage.in(all, node.unfence(), described).isPresent())).isPresent()) {
                problems.warning(use.element(), "fence-leaves-running", use.subject() + " cannot reboot, so its method"
                        + " leaves the node running and never counts", "name the device in the node's <unfence>");
            }
        }
        return problems.inOrder();
    }

    /**
     * The elements that give one parameter two values under two of its names. The agent gets only the first.
     *
     * @param metadata as for {@link #faults}
     */
    public static List<Problem> secondSpellings(ClusterConfig config,
            Function<String, Optional<AgentMetadata>> metadata) {
        var problems = new Problems();
        var agents = new HashMap<String, Set<String>>();
        BiConsumer<Element, String> check = (element, agent) -> secondSpellings(element, agents.computeIfAbsent(agent,
                name -> metadata.apply(name).orElse(AgentMetadata.NONE).arguments()), problems);
        config.root().children("fencedevices").flatMap(all -> all.children("fencedevice"))
                .forEach(device -> check.accept(device, device.attribute("agent", "")));
        uses(config).forEach(use -> check.accept(use.element(), use.device().agent()));
        return problems.inOrder();
    }

    private static void secondSpellings(Element element, Set<String> known, Problems problems) {
        var firsts = new HashMap<String, Element.Attribute>();
        for (var one : element.attributes()) {
            var first = firsts.putIfAbsent(OldSpellings.canonical(OldSpellings.as(one.name(), known)), one);
            if (first != null && !first.value().equals(one.value())) {
                problems.warning(element, "fence-parameter-twice", element.name() + " "
                        + Problem.quoted(element.attribute("name", "")) + " has both " + first.name() + " and "
                        + one.name(), "they mean the same, and only the first counts; remove one");
            }
        }
    }

    /** Each plug once, even if a method names it for off and for on. */
    private static List<Use> uses(ClusterConfig config) {
        var elements = new HashMap<String, Element>();
        config.root().children("clusternodes").flatMap(all -> all.children("clusternode"))
                .forEach(node -> elements.putIfAbsent(node.attribute("name", ""), node));
        var uses = new ArrayList<Use>();
        for (NodeConfig node : ReservationKey.complete(config)) {
            var written = Stream.ofNullable(elements.get(node.name())).flatMap(one -> one.child("fence").stream())
                    .flatMap(fence -> fence.children("method")).flatMap(method -> method.children("device")).toList();
            var devices = node.methods().stream().flatMap(method -> method.devices().stream()).toList();
            var plugs = new HashSet<FenceDevice>();
            for (int index = 0; index < Math.min(devices.size(), written.size()); index++) {
                if (!devices.get(index).needsPacemaker() && plugs.add(devices.get(index).plug())) {
                    uses.add(new Use(node.name(), devices.get(index), written.get(index)));
                }
            }
        }
        return uses;
    }

    private static void reach(Reach reach, Map<FenceTarget.Place, List<Reach>> reached, Problems problems) {
        var others = reached.computeIfAbsent(reach.target().place(), _ -> new ArrayList<>());
        others.stream().filter(other -> !other.use().node().equals(reach.use().node()))
                .filter(other -> other.target().isSameAs(reach.target())).findFirst()
                .ifPresent(other -> problems.warning(reach.use().element(), "fence-target-shared",
                        reach.use().subject() + " has the same target as " + other.use().subject() + " in line "
                                + other.use().element().at().line() + ": " + reach.target().place(),
                        "fencing one node would hit the other and report success; correct the address or the plug"));
        others.add(reach);
    }

    /** The parameters that the agent needs and a device lacks, also where the metadata is wrong about them. */
    public static List<String> missing(FenceDevice device, AgentMetadata agent) {
        var given = new HashSet<>(FenceTarget.settings(device).keySet());
        given.addAll(List.of("action", "nodename"));
        if (PLUG_IS_OPTIONAL.contains(device.agentName()) || given.contains("uuid")) {
            given.add("plug");
        }
        var required = new ArrayList<>(agent.required());
        // Such metadata requires no address, but the agent does, unless the plug or an IPMI target stands in for it.
        if (agent.arguments().contains("port_as_ip") && !given.containsAll(List.of("port_as_ip", "plug"))) {
            required.add(List.of("ip", "target"));
        }
        if (FenceTarget.HIDDEN_PLUG.contains(device.agentName())) {
            required.add(List.of("plug"));
        }
        return required.stream()
                .filter(names -> names.stream().map(name -> OldSpellings.current(name.replace('-', '_')))
                        .noneMatch(given::contains))
                .map(List::getFirst).distinct().toList();
    }
}
