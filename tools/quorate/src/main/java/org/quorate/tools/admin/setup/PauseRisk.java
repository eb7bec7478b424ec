package org.quorate.tools.admin.setup;

import java.util.List;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.WatchdogConfig;

/**
 * The risk of virtual machines that only their watchdogs fence. A pause stops the watchdog too, so no setting can make
 * that safe, and a new cluster needs the administrator's word that it will not happen.
 *
 * @param machines the nodes that have the risk
 */
record PauseRisk(List<String> machines) {
    static final String OPTION = "--never-paused";

    /** The risk of a cluster with this cluster.conf. One that has been set up before has none to accept. */
    static PauseRisk of(Preflight preflight, ClusterConfig config) {
        if (WatchdogConfig.of(config).isEmpty() || preflight.isSetUp()) {
            return new PauseRisk(List.of());
        }
        return new PauseRisk(preflight.nodes().stream().filter(NodeFacts::isVirtual).map(NodeFacts::node)
                .filter(node -> !isSwitchedOff(config.node(node).orElseThrow())).toList());
    }

    /** Storage fencing protects only the disks of a paused machine. */
    private static boolean isSwitchedOff(NodeConfig node) {
        return node.methods().stream().anyMatch(method -> method.isAutomatic() && !node.isLeftRunningBy(method));
    }

    /** Asks at the terminal, if there is one. Returns the problem unless the risk is accepted. */
    List<String> problems(Optional<Terminal> terminal) {
        if (machines.isEmpty() || terminal.filter(this::accepts).isPresent()) {
            return List.of();
        }
        return List.of(String.join(", ", machines) + ": a watchdog cannot fence a virtual machine that is paused; use"
                + " the hypervisor's fence agent instead, or add " + OPTION + " if no pause or snapshot will ever stop"
                + " these machines");
    }

    private boolean accepts(Terminal terminal) {
        terminal.say("Only watchdogs would fence " + String.join(", ", machines) + ". If such a virtual machine is"
                + " paused, even by a snapshot or a backup, its services can run twice and corrupt their data.");
        return terminal.agrees("Are you sure that these machines will never be paused?");
    }
}
