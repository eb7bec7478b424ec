package org.quorate.tools.admin.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.api.ccs.CcsProtocol;
import org.quorate.api.dlm.DlmProtocol;
import org.quorate.config.ClusterConfig;
import org.quorate.system.ChildProcess;
import org.quorate.tools.admin.remote.NodeShell;

/**
 * Tries the cluster's ports between all nodes, with a {@link PortProbe} on each. This must precede the start: a new
 * cluster fences a node that it cannot hear. A running node is not probed, because its daemons hold the ports.
 */
final class FirewallCheck {
    /** cmand's TCP port is its UDP port plus this. */
    private static final int TCP_OFFSET = 100;

    private FirewallCheck() {}

    static List<String> problems(List<NodeFacts> nodes, ClusterConfig config) throws IOException, InterruptedException {
        var idle = nodes.stream().filter(node -> !node.isRunning()).map(NodeFacts::node).toList();
        if (idle.isEmpty()) {
            return List.of();
        }
        int port = config.cman().multicast().port();
        String ports = port + "/udp " + (port + TCP_OFFSET) + "/tcp " + DlmProtocol.PORT + "/tcp "
                + CcsProtocol.PORT + "/tcp";
        var probes = new LinkedHashMap<String, ChildProcess>();
        try {
            for (var node : nodes) {
                probes.put(node.node(), new NodeShell(node.node()).start("exec timeout 600 quorate probe-ports "
                        + (node.isRunning() ? "" : "--listen " + node + " ") + ports));
            }
            var problems = awaitReady(probes);
            if (problems.isEmpty()) {
                for (String target : idle) {
                    problems.addAll(probe(target, probes));
                }
            }
            return problems;
        } finally {
            for (var probe : probes.values()) {
                probe.feed("", _ -> probe.kill());
                probe.await(Duration.ofSeconds(20));
            }
        }
    }

    private static List<String> awaitReady(Map<String, ChildProcess> probes) throws IOException {
        var problems = new ArrayList<String>();
        for (var probe : probes.entrySet()) {
            var process = probe.getValue().process();
            // A login script may print lines of its own first.
            if (process.inputReader().lines().noneMatch(PortProbe.READY::equals)) {
                String complaint = new String(process.getErrorStream().readAllBytes(), UTF_8);
                problems.add(probe.getKey() + ": " + new NodeShell.Result(1, "", complaint).reason());
            }
        }
        return problems;
    }

    private static List<String> probe(String target, Map<String, ChildProcess> probes) throws IOException {
        var senders = probes.keySet().stream().filter(node -> !node.equals(target)).toList();
        for (String sender : senders) {
            probes.get(sender).process().outputWriter().append(target + "\n").flush();
        }
        var sendersByPorts = new TreeMap<String, String>();
        for (String sender : senders) {
            String closed = probes.get(sender).process().inputReader().readLine();
            if (closed == null) {
                throw new IOException("lost the connection to " + sender + ". Nothing was changed");
            } else if (!closed.isEmpty()) {
                sendersByPorts.merge(closed, sender, (first, next) -> first + ", " + next);
            }
        }
        return sendersByPorts.entrySet().stream().map(closed -> target + ": " + closed.getKey()
                + " cannot be reached from " + closed.getValue()
                + "; open the firewall (/usr/share/doc/quorate/network.md)").toList();
    }
}
