package org.quorate.simulation.daemon;

import java.time.Duration;
import java.util.List;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.SimulatedProcess;
import org.quorate.time.Moment;

/** The shell script {@code rejoin}: after cmand has failed, it restarts the daemons or reboots the node. */
final class Rejoin {
    /** The file that cmand removes when it ends on purpose. */
    static final String WANTED = "rejoin";
    /** The file that rgmanager removes when it ends with all services stopped. */
    static final String SERVICES_MAY_RUN = "rgmanager.active";
    /** The file with the lockspaces that dlmd had in use. */
    static final String LOCKSPACES = "dlmd.lockspaces";

    private static final Duration DELAY = Duration.ofSeconds(15);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(90);
    private static final Duration LOOK = Duration.ofSeconds(1);

    private final SimulatedNode node;
    private final SimulatedProcess init;

    Rejoin(SimulatedNode node, SimulatedProcess init) {
        this.node = node;
        this.init = init;
    }

    /** Whether a living dlmd still counts a lockspace of the kernel as state. */
    static boolean listsKernelLockspace(Machine machine) {
        return machine.process("dlmd").isPresent() && ((List<?>) machine.runDirectory()
                .getOrDefault(LOCKSPACES, List.of())).stream().anyMatch(name -> name.toString().startsWith("kernel:"));
    }

    void begin() {
        var deadline = node.now().plus(DELAY).plus(STOP_LIMIT);
        init.at(node.now().plus(DELAY), () -> awaitManager(deadline));
    }

    private void awaitManager(Moment deadline) {
        if (!node.isRejoining()) {
            return;
        }
        if (node.rgmanager().isPresent() && node.now().isBefore(deadline)) {
            init.at(node.now().plus(LOOK), () -> awaitManager(deadline));
            return;
        }
        var run = node.machine().runDirectory();
        var lockspaces = (List<?>) run.getOrDefault(LOCKSPACES, List.of());
        if (run.containsKey(SERVICES_MAY_RUN) || !lockspaces.stream().allMatch("rgmanager"::equals)) {
            node.say("rejoin", "rebooting this node: services or locks may still be in use");
            node.reboot();
            return;
        }
        node.say("rejoin", "all services are stopped: rejoining the cluster");
        // The lock user has no lockspace open, and would wait for ever on its closed connection.
        List.of("dlmd", "fenced", "qdiskd", LockUser.PROGRAM)
                .forEach(daemon -> node.machine().process(daemon).ifPresent(SimulatedProcess::end));
        run.remove(Cmand.STATE);
        node.startDaemons(init, node.now());
    }
}
