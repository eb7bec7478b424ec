package org.quorate.tools.admin.setup;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.proof.Provable;
import org.quorate.tools.admin.remote.NodeShell;
import org.quorate.tools.admin.remote.NodeSteps;

/** The drill that proves the fencing of a new cluster, and times its devices for the head start of a pair. */
record FirstDrill(ClusterConfig config) {
    private static final String COMMAND = "quorate drill --fence";

    /** Whether the drill would reset some node. It leaves out a method that only cuts storage. */
    boolean isPossible() {
        var provable = new Provable(config);
        return config.nodes().size() > 1 && config.nodes().stream().flatMap(provable::resetsOf).findAny().isPresent();
    }

    /** The lines for the list of what is still to do. */
    List<String> advice() {
        String test = "  * Test fencing: '" + COMMAND + "' resets each node in turn.";
        boolean guesses = config.cman().twoNode() && config.root().children("fence_daemon")
                .allMatch(daemon -> daemon.attribute("race_delay").isEmpty());
        boolean resumes = config.nodes().stream().flatMap(node -> node.methods().stream())
                .flatMap(method -> method.devices().stream()).anyMatch(FenceDevice::callsSuspendedOff);
        return !guesses ? List.of(test) : List.of(test, "    Without such a drill, which tests and times the devices, a"
                + " failover waits about " + (resumes ? 43 : 22) + " s longer than the token timeout.");
    }

    /**
     * Asks whether the drill is to run now.
     *
     * @param own this machine, if it is a node
     */
    boolean isWanted(Terminal terminal, Optional<String> own) {
        terminal.say("\nThat drill can run now. It resets each node without a shutdown"
                + own.map(node -> ", and " + node + " last, which ends this login").orElse("")
                + ". A wrong plug may hit another machine, even one outside the cluster.");
        return terminal.agrees("Fence each node now?");
    }

    /** Runs the drill if it is wanted, and returns its exit status. */
    int offer(Terminal terminal, NodeSteps steps) throws IOException, InterruptedException {
        var nodes = config.nodes().stream().map(NodeConfig::name).toList();
        var own = nodes.stream().filter(node -> new NodeShell(node).isThisMachine()).findFirst();
        if (!isWanted(terminal, own)) {
            return 0;
        } else if (own.isPresent()) {
            return NodeShell.runAtTerminal("exec " + COMMAND + " --yes");
        }
        // No login would outlast the drill, since it resets every node.
        steps.change("Starting the drill", nodes.subList(0, 1), COMMAND + " --yes --no-wait", "");
        terminal.say("It goes on by itself; follow it with 'quorate drill --continue' on any node.");
        return 0;
    }
}
