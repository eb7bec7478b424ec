package org.quorate.tools.admin.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.edit.ClusterDefaults;
import org.quorate.config.edit.ClusterEdit;
import org.quorate.config.edit.NewElement;
import org.quorate.config.network.AltName;
import org.quorate.config.network.ArbiterAddress;
import org.quorate.config.validation.ClusterValidation;
import org.quorate.config.xml.ClusterFile;
import org.quorate.fencing.FenceFindings;
import org.quorate.tools.admin.remote.NodeShell;

/**
 * The cluster that was asked for.
 *
 * @param altNames    each node's name on the second link; empty without one
 * @param ids         each node's id; if it is empty, the ids follow the order of the nodes
 * @param twoNodeMode whether two nodes without an arbiter get two-node mode
 */
record ClusterPlan(String name, List<String> nodes, Optional<ArbiterAddress> arbiter, boolean watchdog,
        Optional<Duration> token, Map<String, String> altNames, Map<String, Integer> ids, boolean twoNodeMode) {
    static final String WATCHDOG = "/dev/watchdog";

    ClusterPlan {
        nodes = List.copyOf(nodes);
        for (String node : nodes) {
            requireHostName(node);
            if (Collections.frequency(nodes, node) > 1) {
                throw new IllegalArgumentException(node + " is given twice");
            }
        }
        altNames.values().forEach(ClusterPlan::requireHostName);
        requireAllOrNone("--altname", altNames.keySet(), nodes);
        requireAllOrNone("--node-id", ids.keySet(), nodes);
        if (arbiter.isPresent() && nodes.size() < 2) {
            throw new IllegalArgumentException("a single node needs no arbiter; leave out --arbiter");
        }
        if (watchdog && nodes.size() == 2 && arbiter.isEmpty()) {
            throw new IllegalArgumentException("a watchdog cannot decide between two nodes; fence them by their"
                    + " hypervisor or boards with -a, or add --arbiter");
        }
    }

    /** A cluster with one link. */
    ClusterPlan(String name, List<String> nodes, Optional<ArbiterAddress> arbiter, boolean watchdog,
            Optional<Duration> token) {
        this(name, nodes, arbiter, watchdog, token, Map.of(), Map.of(), true);
    }

    static void requireHostName(String word) {
        if (!NodeShell.isHostName(word)) {
            throw new IllegalArgumentException("'" + word + "' is not a host name"
                    + (word.contains("@") ? "; choose the user in ~/.ssh/config" : ""));
        }
    }

    private static void requireAllOrNone(String option, Set<String> given, List<String> nodes) {
        if (!given.isEmpty() && !given.equals(Set.copyOf(nodes))) {
            throw new IllegalArgumentException(option + " is given for " + String.join(", ", given)
                    + "; give it for exactly " + String.join(", ", nodes));
        }
    }

    /** A node's name on each link. */
    List<String> namesOf(String node) {
        return altNames.isEmpty() ? List.of(node) : List.of(node, altNames.get(node));
    }

    /** The names that every node must resolve. */
    List<String> hosts() {
        return Stream.concat(nodes.stream().flatMap(node -> namesOf(node).stream()),
                arbiter.map(ArbiterAddress::host).stream()).toList();
    }

    /** Its cluster.conf; an {@link IllegalArgumentException} if that would not be valid. */
    byte[] configuration(FencePlan fencing) {
        var edit = ClusterEdit.of("<?xml version=\"1.0\"?>\n<cluster name=\"\" config_version=\"1\">\n</cluster>\n"
                .getBytes(UTF_8)).orElseThrow();
        edit.set(edit.root(), "name", name);
        var cman = ClusterDefaults.cman(ClusterDefaults.TRANSPORT, nodes.size(), arbiter.isPresent() || !twoNodeMode);
        // Without a device, nothing else keeps the nodes that an override has left out from starting the services.
        edit.append(edit.root(), watchdog && fencing.equals(FencePlan.NONE) ? cman.with("wait_for_all", "1") : cman);
        token.ifPresent(timeout ->
                edit.append(edit.root(), NewElement.of("totem").with("token", Long.toString(timeout.toMillis()))));
        if (arbiter.isPresent()) {
            edit.append(edit.root(), NewElement.of("quorumd").with("arbiter", arbiter.get().toString()));
        }
        if (watchdog || needsWatchdog(fencing)) {
            edit.append(edit.root(), NewElement.of("fence_daemon").with("watchdog", WATCHDOG));
        }
        edit.append(edit.root(),
                new NewElement("clusternodes", List.of(), nodes.stream().map(node -> node(node, fencing)).toList()));
        edit.append(edit.root(), fencing.definitions());
        edit.append(edit.root(), ClusterDefaults.rm());
        byte[] bytes = edit.bytes();
        for (var problem : ClusterValidation.of(ClusterFile.parse(bytes)).problems()) {
            if (problem.isError()) {
                throw new IllegalArgumentException(problem.what());
            }
        }
        return bytes;
    }

    /** Whether a method leaves a node running; an {@link IllegalArgumentException} if no watchdog can help there. */
    private boolean needsWatchdog(FencePlan fencing) {
        for (var device : fencing.storageDevices()) {
            if (nodes.size() == 2 && arbiter.isEmpty() && twoNodeMode
                    && !FencePlan.kindOf(device.agent()).needsUnfencing()) {
                throw new IllegalArgumentException(device.agent() + " leaves a fenced node running, and cannot decide"
                        + " between two nodes; add --arbiter, or fence them by their hypervisor or boards");
            }
        }
        return nodes.size() > 1 && !fencing.storageDevices().isEmpty();
    }

    /** The faults that {@code quorate check} would find in these fence settings, one line each. */
    List<String> faults(FencePlan fencing) {
        return FenceFindings.faults(ClusterConfig.read(configuration(fencing)).config().orElseThrow(),
                        fencing::metadata).stream()
                // The user has seen no file, so a line number would mean nothing.
                .map(fault -> fault.what().replaceFirst(" in line \\d+", "")).toList();
    }

    /** Whether an existing cluster.conf describes this cluster. */
    boolean matches(ClusterConfig existing) {
        return existing.name().equals(name) && existing.nodeNames().equals(Set.copyOf(nodes));
    }

    /** Whether an existing cluster.conf of this cluster fences every node in this way. */
    boolean fencesAlike(ClusterConfig existing, FencePlan fencing) {
        return ClusterConfig.read(configuration(fencing)).config().orElseThrow().nodes().stream()
                .allMatch(node -> existing.node(node.name()).orElseThrow().methods().equals(node.methods()));
    }

    /** Whether an existing cluster.conf of this cluster has the second link and the ids that were asked for. */
    boolean namesAlike(ClusterConfig existing) {
        return existing.nodes().stream().allMatch(node -> ids.getOrDefault(node.name(), node.id()) == node.id()
                && (altNames.isEmpty()
                        || node.altName().map(AltName::name).equals(Optional.of(altNames.get(node.name())))));
    }

    private NewElement node(String node, FencePlan fencing) {
        var element = NewElement.of("clusternode").with("name", node)
                .with("nodeid", Integer.toString(ids.getOrDefault(node, nodes.indexOf(node) + 1)));
        if (!altNames.isEmpty()) {
            element = element.with(NewElement.of("altname").with("name", altNames.get(node)));
        }
        for (var section : fencing.sections(node)) {
            element = element.with(section);
        }
        return element;
    }
}
