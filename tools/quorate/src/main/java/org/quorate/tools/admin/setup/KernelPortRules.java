package org.quorate.tools.admin.setup;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.quorate.config.ClusterConfig;
import org.quorate.config.KernelLocking;
import org.quorate.tools.admin.remote.NodeShell;
import org.quorate.tools.admin.remote.NodeSteps;

/**
 * The firewall rules that admit single nodes to the port of the kernel's locks. They follow the list of nodes on the
 * nodes that have such rules; any other firewall stays as it is.
 */
public record KernelPortRules(ClusterConfig config, List<String> members, NodeSteps steps) {
    /** Admits a new node on the others, and them on that node. */
    void admit(String node) throws IOException {
        String senders = ClusterPorts.ofKernel(config.nodeNames());
        UnaryOperator<String> remedy = failed -> "; later, run 'quorate open-firewall " + failed + "'";
        if (runBeside(node, "--admit " + senders, remedy)) {
            run(List.of(node), senders, true, remedy);
        }
    }

    /** Shuts a removed node out. */
    public void dismiss(String node) throws IOException {
        runBeside(node, "--dismiss " + ClusterPorts.ofKernel(List.of(node)),
                _ -> "; later, remove " + node + " from that rule of its firewall");
    }

    /** Returns whether any member has such rules. Only then is it worth waiting for the absent nodes. */
    private boolean runBeside(String node, String arguments, UnaryOperator<String> remedy) throws IOException {
        boolean hasRules = run(members, arguments, KernelLocking.of(config).wanted(), remedy);
        if (hasRules) {
            run(config.nodeNames().stream().filter(name -> !members.contains(name) && !name.equals(node)).toList(),
                    arguments, true, remedy);
        }
        return hasRules;
    }

    /** Returns whether any of the nodes has such rules. A failure is no reason to leave a node half added. */
    private boolean run(List<String> nodes, String arguments, boolean needed, UnaryOperator<String> remedy)
            throws IOException {
        var results = steps.runOn(nodes, "set -- " + arguments + "\n" + FirewallCommand.script(), "");
        var changed = results.stream().filter(KernelPortRules::hasRules).map(Map.Entry::getKey).toList();
        if (!changed.isEmpty()) {
            steps.say("Adjusted the senders of TCP " + KernelLocking.PORT + " on " + String.join(", ", changed));
        }
        if (needed || !changed.isEmpty()) {
            NodeSteps.failures(results, remedy).forEach(failure -> steps.say("  Warning: the senders of TCP "
                    + KernelLocking.PORT + " are not adjusted on " + failure));
        }
        return !changed.isEmpty();
    }

    private static boolean hasRules(Map.Entry<String, NodeShell.Result> result) {
        return result.getValue().success()
                && result.getValue().out().lines().anyMatch(line -> line.matches("(opened|closed) in .*"));
    }
}
