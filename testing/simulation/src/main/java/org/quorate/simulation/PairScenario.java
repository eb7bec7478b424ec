package org.quorate.simulation;

import java.time.Duration;
import java.util.List;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.fault.Faults;
import org.quorate.simulation.fault.FenceDeviceFaults;
import org.quorate.time.Chance;

/** Two nodes that lose each other again and again, and whose devices answer a query sooner than they switch. */
final class PairScenario {
    /** The slowest device that the default head start is safe for. */
    static final Duration SLOWEST_SWITCH = Duration.ofSeconds(15);

    private PairScenario() {}

    /** The seed chooses each device's time, the token timeout, a backup method, and how often agents fail. */
    static Simulation of(long seed) {
        var chance = Chance.of(~seed);
        var conf = Simulation.text("two-nodes.conf")
                .replace("token=\"600\"", "token=\"" + chance.oneOf(List.of(600, 3000, 10_000)) + "\"")
                .replace("<fence_daemon ", "<fence_daemon post_fail_delay=\"" + chance.oneOf(List.of(0, 0, 9)) + "\" ");
        if (isVirtual(seed)) {
            return Scenario.checked(seed, " --pair", withoutBackup(conf).replaceAll("fence_\\w+(?=\")", "fence_virsh"))
                    .with(site -> slowDown(site, chance)).faults(FenceDeviceFaults.suspensionsOfPair())
                    .eventually(new EveryServiceRuns());
        }
        int failing = chance.oneOf(List.of(0, 0, 300));
        var splits = Scenario.checked(seed, " --pair", chance.permille(500) ? conf : withoutBackup(conf))
                .with(site -> slowDown(site, chance)).with(site -> site.fences().failing(failing))
                .faults(FenceDeviceFaults.splitsOfPair()).eventually(new EveryServiceRuns());
        // Earlier splits have then timed the devices, so that their "off" counts.
        return Math.floorMod(seed, 4) == 1 ? splits.faults(Faults.crashes(), FenceDeviceFaults.wrongOff()) : splits;
    }

    /** Whether this seed's nodes are virtual machines, which are suspended instead of split. */
    static boolean isVirtual(long seed) {
        return Math.floorMod(seed, 4) == 3;
    }

    private static String withoutBackup(String conf) {
        return conf.replaceAll("<method name=\"blade\">.*</method>", "");
    }

    /** Draws how long each node's device needs to switch. */
    static void slowDown(Site site, Chance chance) {
        site.nodes().forEach(node -> site.fences().switchWithin(node.machine().id(),
                chance.permille(300) ? SLOWEST_SWITCH : chance.between(Duration.ZERO, SLOWEST_SWITCH)));
    }
}
