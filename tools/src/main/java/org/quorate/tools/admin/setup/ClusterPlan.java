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
import org.quorate.config.network.ArbiterAddress;
import org.quorate.config.validation.ClusterValidation;
import org.quorate.config.xml.ClusterFile;
import org.quorate.tools.admin.remote.NodeShell;

/** The cluster that was asked for. Node ids follow the order of the nodes. */
record ClusterPlan(String name, List<String> nodes, Optional<ArbiterAddress> arbiter, boolean watchdog,
        Optional<Duration> token) {
    static final String WATCHDOG = "/dev/watchdog";
    private static final String DEVICE = "power";

    ClusterPlan {
        nodes = List.copyOf(nodes);
        for (String node : nodes) {
            if (!NodeShell.isHostName(node)) {
                throw new IllegalArgumentException("'" + node + "' is not a host name");
            }
            if (Collections.frequency(nodes, node) > 1) {
                throw new IllegalArgumentException(node + " is given twice");
            }
        }
        if (arbiter.isPresent() && nodes.size() < 2) {
            throw new IllegalArgumentException("a single node needs no arbiter; leave out --arbiter");
        }
        if (watchdog && nodes.size() == 2 && arbiter.isEmpty()) {
            throw new IllegalArgumentException("a watchdog cannot decide between two nodes; add --arbiter");
        }
    }

    /** The names that every node must resolve. */
    List<String> hosts() {
        return Stream.concat(nodes.stream(), arbiter.map(ArbiterAddress::host).stream()).toList();
    }

    /** Its cluster.conf; an {@link IllegalArgumentException} if that would not be valid. */
    byte[] configuration(FencePlan fencing) {
        var edit = ClusterEdit.of("<?xml version=\"1.0\"?>\n<cluster name=\"\" config_version=\"1\">\n</cluster>\n"
                .getBytes(UTF_8)).orElseThrow();
        edit.set(edit.root(), "name", name);
        var cman = ClusterDefaults.cman(ClusterDefaults.TRANSPORT, nodes.size(), arbiter.isPresent());
        // Without a device, nothing else keeps the nodes that an override has left out from starting the services.
        edit.append(edit.root(), watchdog && fencing.equals(FencePlan.NONE) ? cman.with("wait_for_all", "1") : cman);
        token.ifPresent(timeout ->
                edit.append(edit.root(), NewElement.of("totem").with("token", Long.toString(timeout.toMillis()))));
        if (arbiter.isPresent()) {
            edit.append(edit.root(), NewElement.of("quorumd").with("arbiter", arbiter.get().toString()));
        }
        if (watchdog) {
            edit.append(edit.root(), NewElement.of("fence_daemon").with("watchdog", WATCHDOG));
        }
        edit.append(edit.root(),
                new NewElement("clusternodes", List.of(), nodes.stream().map(node -> node(node, fencing)).toList()));
        var devices = NewElement.of("fencedevices");
        edit.append(edit.root(), fencing.equals(FencePlan.NONE) ? devices
                : devices.with(device("fencedevice", fencing.shared()).with("agent", fencing.agent())));
        edit.append(edit.root(), ClusterDefaults.rm());
        byte[] bytes = edit.bytes();
        for (var problem : ClusterValidation.of(ClusterFile.parse(bytes)).problems()) {
            if (problem.isError()) {
                throw new IllegalArgumentException(problem.what());
            }
        }
        return bytes;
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

    private NewElement node(String node, FencePlan fencing) {
        var element = NewElement.of("clusternode").with("name", node)
                .with("nodeid", Integer.toString(nodes.indexOf(node) + 1));
        return fencing.equals(FencePlan.NONE) ? element : element.with(NewElement.of("fence").with(
                NewElement.of("method").with("name", DEVICE).with(device("device", fencing.perNode().get(node)))));
    }

    private static NewElement device(String tag, Map<String, String> parameters) {
        var element = NewElement.of(tag).with("name", DEVICE);
        for (var parameter : parameters.entrySet()) {
            element = element.with(parameter.getKey(), parameter.getValue());
        }
        return element;
    }
}
