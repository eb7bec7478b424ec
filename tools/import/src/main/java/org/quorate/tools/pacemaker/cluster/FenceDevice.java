package org.quorate.tools.pacemaker.cluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.config.edit.NewElement;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Seconds;
import org.quorate.tools.pacemaker.cib.Values;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Tag;

/** A {@code stonith} resource as a {@code fencedevice}, and as the {@code device} of a node. */
final class FenceDevice {
    private static final Set<String> CUT_STORAGE = Set.of("fence_scsi", "fence_mpath");
    /** They find the node by the parameter nodename, which fenced always passes. */
    private static final Set<String> WITHOUT_PLUG = Set.of("fence_scsi", "fence_kdump", "fence_heuristics_ping");
    private static final Set<String> CONVERTED = Set.of("pcmk_host_list", "pcmk_host_map", "pcmk_host_check",
            "pcmk_host_argument", "pcmk_reboot_action", "action", "provides");
    private static final Map<String, String> OLD_ACTIONS = Map.of("reset", "reboot", "poweroff", "off",
            "poweron", "on");

    private final Resource resource;
    private final String name;
    private final String agent;
    private final Values parameters;
    private final String action;
    /** Whether the CIB has it send an interrupt, on which a kernel may panic, and which proves nothing. */
    private final boolean crashes;
    private final HostMap hostMap;
    /** The nodes that the resource lists, each with its plug if it has one. */
    private final Map<String, Optional<String>> listed = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** The action is what the cluster does to a node unless the device says otherwise: reboot or off. */
    FenceDevice(Resource resource, String name, String agent, Values parameters, String usualAction) {
        this.resource = resource;
        this.name = name;
        this.agent = agent;
        this.parameters = parameters;
        boolean onlyOff = CUT_STORAGE.contains(agent) || agent.equals("fence_kdump");
        String asked = parameters.word("pcmk_reboot_action", parameters.word("action", onlyOff ? "off" : usualAction));
        this.crashes = asked.equals("diag");
        this.action = crashes ? usualAction : OLD_ACTIONS.getOrDefault(asked, asked);
        Optional<String> list = parameters.get("pcmk_host_list");
        words(list.orElse(""), "[\\s,;]+").forEach(node -> listed.put(node, Optional.empty()));
        this.hostMap = HostMap.parse(parameters.get("pcmk_host_map").orElse(""));
        hostMap.plugs().forEach((node, plug) -> listed.put(node, Optional.of(plug)));
        // These are the two ways in which a device's nodes are found here: by its lists, or else by their names.
        parameters.get("pcmk_host_check", (listed.isEmpty() ? "dynamic-list" : "static-list")::equalsIgnoreCase);
    }

    private static Stream<String> words(String text, String separator) {
        return Stream.of(text.split(separator, -1)).filter(word -> !word.isEmpty());
    }

    Resource resource() {
        return resource;
    }

    String name() {
        return name;
    }

    String action() {
        return action;
    }

    /** Whether it only waits for a crash dump, so that it belongs before the devices that cut the power. */
    boolean waitsForDump() {
        return agent.equals("fence_kdump") || agent.equals(FencePlugins.BRIDGE)
                && parameters.get("plugin").filter("external/kdumpcheck"::equals).isPresent();
    }

    /** Whether its success says nothing of the node, so that it must not be all of a method. */
    boolean onlyAssists() {
        return action.equals("on") || agent.startsWith("fence_heuristics_");
    }

    /** Whether it says which nodes it can fence. */
    boolean listsNodes() {
        return !listed.isEmpty();
    }

    boolean lists(Node node) {
        return listed.containsKey(node.name());
    }

    /** Whether it hits the same machine whatever node it is asked to fence. */
    boolean hasOneTarget() {
        if (agent.equals(FencePlugins.BRIDGE)) {
            return FencePlugins.hasOneTarget(parameters, listed::containsKey);
        }
        return fixedPlug().isPresent() || kind().isBoard()
                && parameters.get("ip").or(() -> parameters.get("ipaddr")).isPresent();
    }

    Optional<String> fixedPlug() {
        return Stream.of(parameters.get("pcmk_host_argument").orElse("plug"), "plug", "port")
                .flatMap(argument -> parameters.get(argument).stream())
                .filter(plug -> !plug.equalsIgnoreCase("dynamic")).findFirst();
    }

    /** Whether a node must be let back in before it can use its storage. */
    boolean unfences() {
        return parameters.or(resource.settings().inherited()).get("provides", "unfencing"::equalsIgnoreCase).isPresent()
                || CUT_STORAGE.contains(agent);
    }

    /** Whether a node keeps running when this has fenced it. */
    boolean onlyCutsAccess() {
        return kind().onlyCutsAccess(unfences() ? List.of(kind()) : List.of());
    }

    /** Whether it removes a node's key from the shared disks. */
    boolean removesKey() {
        return CUT_STORAGE.contains(agent);
    }

    private org.quorate.config.fence.FenceDevice kind() {
        return new org.quorate.config.fence.FenceDevice(name, agent, List.of(), List.of());
    }

    /** The names of its delays for Pacemaker. */
    List<String> delays() {
        return FenceDelay.understood(parameters);
    }

    FenceDelay pacemakersDelay(Node target) {
        return FenceDelay.of(parameters, target);
    }

    /** The agent's own parameter, which is passed on. */
    FenceDelay agentsDelay() {
        long seconds = Seconds.parse(parameters.word("delay", "")).orElse(0);
        return new FenceDelay(seconds, seconds);
    }

    /** Its use in a node's method, or with the action {@code on} in its {@code unfence}. */
    Tag use(Node node, String wantedAction) {
        var tag = new Tag("device").set("name", name).from(resource.origin());
        String argument = parameters.get("pcmk_host_argument").orElse("port");
        Optional<String> plug = listed.getOrDefault(node.name(), Optional.empty());
        if (!hasOneTarget() && isArgument(argument) && !argument.equalsIgnoreCase("none")
                && (plug.isPresent() || !WITHOUT_PLUG.contains(agent))) {
            tag.set(argument, plug.orElse(node.name()));
        }
        return wantedAction.equals("reboot") ? tag : tag.set("action", wantedAction);
    }

    private static boolean isArgument(String parameter) {
        return NewElement.isName(parameter) && !Set.of("name", "agent", "xmlns").contains(parameter);
    }

    Tag definition(TimeLimits limits, Notes notes) {
        var passed = new LinkedHashMap<String, String>();
        List<String> lost = new ArrayList<>();
        for (String parameter : parameters.namesBesides(CONVERTED)) {
            String value = parameters.get(parameter).orElseThrow();
            if (parameter.startsWith("pcmk_") || parameter.equals("stonith-timeout") || !isArgument(parameter)) {
                lost.add(parameter);
            } else if (!value.equalsIgnoreCase("dynamic")) {
                passed.put(parameter, value);
            }
        }
        lost.removeIf(parameter -> delays().contains(parameter) || TimeLimits.isLimit(parameter, parameters));
        addTimeouts(limits, passed, notes);
        if (!lost.isEmpty()) {
            notes.approximated(resource.origin(), "no counterpart for " + String.join(", ", lost)
                    + "; fenced(8) describes its own retries, time limits and delays");
        }
        if (crashes) {
            notes.approximated(resource.origin(), "its action is " + action + " instead of diag, which does not make"
                    + " sure that the node stops; so fencing leaves no crash dump");
        }
        if (hostMap.malformed()) {
            notes.approximated(resource.origin(), "a part of pcmk_host_map is no NODE:PLUG, so a node may get no plug"
                    + " or a wrong one, and fencing it fails; check the ports of its devices");
        }
        if (agent.equals("fence_scsi") && !passed.containsKey("key")) {
            notes.approximated(resource.origin(), "the nodes get other reservation keys; clear the old registrations"
                    + " with sg_persist once Pacemaker is stopped");
        }
        var tag = new Tag("fencedevice").set("name", name).set("agent", agent).from(resource.origin());
        passed.forEach(tag::set);
        return tag;
    }

    /** A timeout that the site has given the agent stays. */
    private void addTimeouts(TimeLimits limits, Map<String, String> passed, Notes notes) {
        Map<String, Long> longer = limits.longer(parameters, action);
        List<String> known = longer.keySet().stream().filter(timeout -> limits.isKnownTo(agent, timeout)).toList();
        known.forEach(timeout -> passed.putIfAbsent(timeout, longer.get(timeout).toString()));
        if (known.isEmpty() && !longer.isEmpty()) {
            notes.approximated(resource.origin(), "its time limit of " + Collections.max(longer.values()) + " s is not"
                    + " kept, because " + agent + " has no such parameter; fenced(8) describes its own limit");
        }
    }
}
