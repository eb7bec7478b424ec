package org.quorate.tools.admin.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.quorate.config.ClusterConfig;
import org.quorate.tools.admin.remote.NodeSteps;

/**
 * Tries the cluster's ports between all nodes, with a {@link PortProbe} on each. This must precede the start: a new
 * cluster fences a node that it cannot hear. A running node is not probed, because its daemons hold the ports.
 */
final class FirewallCheck {
    /** The listener holds the lock, and ends at an empty line. */
    private static final String STOP = """
            mkdir -p -m 700 /run/quorate-ports && cd /run/quorate-ports || exit
            [ ! -p input ] || { exec 3<> input; echo >&3; flock -w 20 . true; exec 3>&-; }
            rm -f input output
            """;
    /** The time limit frees the ports if this command is interrupted. */
    private static final String LISTEN = """
            mkfifo input output || exit
            setsid flock . timeout %d quorate probe-ports %s <> input > output 2>&1 &
            while read -r line; do
                [ "$line" != %s ] || exit 0
                echo "$line" >&2
            done < output
            exit 1
            """;

    private FirewallCheck() {}

    static List<String> problems(Preflight preflight, ClusterConfig config, NodeSteps steps) {
        var idle = preflight.nodes().stream().filter(node -> !node.isRunning()).map(NodeFacts::node).toList();
        if (idle.isEmpty()) {
            return List.of();
        }
        var plan = preflight.plan();
        String ports = String.join(" ", ClusterPorts.needed(config));
        try {
            var deaf = NodeSteps.failures(steps.runOn(idle, node -> STOP + LISTEN.formatted(
                    Math.max(steps.waitSeconds(), NodeSteps.USUAL_SECONDS),
                    "--listen " + String.join(" --listen ", plan.namesOf(node)) + " " + ports, PortProbe.READY), ""),
                    _ -> "");
            return deaf.isEmpty() ? probe(plan, idle, ports, steps) : deaf;
        } finally {
            steps.runOn(idle, STOP + "rmdir /run/quorate-ports", "");
        }
    }

    private static List<String> probe(ClusterPlan plan, List<String> idle, String ports, NodeSteps steps) {
        var targets = idle.stream().flatMap(node -> plan.namesOf(node).stream()).toList();
        var results = steps.runOn(plan.nodes(), "quorate probe-ports " + ports, String.join("\n", targets) + "\n");
        var problems = new ArrayList<>(NodeSteps.failures(results, _ -> ""));
        var senders = new TreeMap<String, String>();
        for (var result : results) {
            // A login script may print lines of its own first.
            var closed = result.getValue().out().lines().dropWhile(line -> !line.equals(PortProbe.READY)).skip(1)
                    .limit(targets.size()).toList();
            for (int at = 0; at < closed.size(); at++) {
                if (!closed.get(at).isEmpty() && !plan.namesOf(result.getKey()).contains(targets.get(at))) {
                    senders.merge(targets.get(at) + ": " + closed.get(at), result.getKey(),
                            (first, next) -> first + ", " + next);
                }
            }
        }
        senders.forEach((closed, from) -> problems.add(closed + " cannot be reached from " + from
                + "; open the firewall, as with 'quorate open-firewall " + String.join(" ", idle)
                + plan.arbiter().map(arbiter -> " --arbiter " + arbiter).orElse("") + "'"));
        return problems;
    }
}
