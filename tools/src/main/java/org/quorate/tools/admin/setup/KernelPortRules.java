package org.quorate.tools.admin.setup;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.quorate.config.ClusterConfig;
import org.quorate.config.KernelLocking;
import org.quorate.tools.admin.remote.NodeShell;
import org.quorate.tools.admin.remote.NodeSteps;

/**
 * The firewall rules that admit single nodes to the port of the kernel's locks. They follow the list of nodes on the
 * members that have such rules; any other firewall stays as it is.
 */
public record KernelPortRules(ClusterConfig config, List<String> members, NodeSteps steps) {
    /** Admits a new node on the members, and them on that node. */
    void admit(String node) throws IOException {
        String senders = ClusterPorts.ofKernel(config.nodeNames());
        if (run(members, "--admit " + senders)) {
            run(List.of(node), senders);
        }
    }

    /** Shuts a removed node out. */
    public void dismiss(String node) throws IOException {
        run(members, "--dismiss " + ClusterPorts.ofKernel(List.of(node)));
    }

    /** Returns whether any of the nodes has such rules. A failure is no reason to leave a node half added. */
    private boolean run(List<String> nodes, String arguments) throws IOException {
        var results = steps.runOn(nodes, "set -- " + arguments + "\n" + FirewallCommand.script(), "");
        var changed = results.stream().filter(KernelPortRules::hasRules).map(Map.Entry::getKey).toList();
        if (!changed.isEmpty()) {
            steps.say("Adjusted the senders of TCP " + KernelLocking.PORT + " on " + String.join(", ", changed));
        }
        if (KernelLocking.of(config).wanted()) {
            NodeSteps.failures(results, _ -> "").forEach(failure -> steps.say("  Warning: " + failure
                    + "; its firewall must admit exactly the nodes to TCP " + KernelLocking.PORT));
        }
        return !changed.isEmpty();
    }

    private static boolean hasRules(Map.Entry<String, NodeShell.Result> result) {
        return result.getValue().success()
                && result.getValue().out().lines().anyMatch(line -> line.matches("(opened|closed) in .*"));
    }
}
