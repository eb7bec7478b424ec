package org.quorate.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.fault.KernelFaults;
import org.quorate.time.Chance;
import org.quorate.time.Moment;

/**
 * Another scenario whose machines also mount two file systems, take POSIX locks there, and unmount at random. After the
 * faults every node must have both, and then all must be able to unmount.
 */
final class FileSystemsScenario {
    static final List<String> NAMES = List.of("files", "mail");

    private static final List<LongFunction<Simulation>> BASES = List.of(Scenario::of, Scenario::of,
            WatchdogScenario::of, WatchdogScenario::of, Scenario::shifting, Scenario::worn, Scenario::standing,
            Scenario::manual, Scenario::updated, QuorumDiskScenario::of, PairScenario::of, PassingScenario::of);
    private static final Duration SLOWEST_TURN = Duration.ofSeconds(4);
    private static final Moment FAULTS_END = Moment.START.plus(Duration.ofMinutes(Scenario.MINUTES));

    private final Chance chance;
    /** Whether the last unmount of all file systems has begun. */
    private boolean ending;

    private FileSystemsScenario(Chance chance) {
        this.chance = chance;
    }

    static Simulation of(long seed) {
        var chance = Chance.of(seed ^ 0x6f52);
        return on(chance.oneOf(BASES).apply(seed), chance)
                .faults(List.of(KernelFaults.blockedPorts(), KernelFaults.hangingDisks()));
    }

    /** Adds the kernels and their users to a simulation. */
    static Simulation on(Simulation base, Chance chance) {
        var scenario = new FileSystemsScenario(chance);
        return base.replayedBy("--gfs2").with(site -> {
            site.installKernels();
            site.nodes().forEach(scenario::takeTurns);
        }).eventually(scenario::missing).afterwards(_ -> scenario.ending = true);
    }

    private void takeTurns(SimulatedNode node) {
        node.site().world().time().after(chance.between(Duration.ZERO, SLOWEST_TURN), () -> {
            node.kernel().filter(_ -> !node.isStopping() && !node.machine().isPaused()).ifPresent(kernel -> {
                if (ending) {
                    kernel.unmountAll();
                } else if (node.now().isBefore(FAULTS_END) && chance.permille(150)) {
                    kernel.unmount(chance.oneOf(NAMES));
                } else {
                    kernel.mount(chance.oneOf(NAMES));
                }
            });
            takeTurns(node);
        });
    }

    private Optional<String> missing(Site site) {
        return site.nodes().stream().filter(node -> node.isComplete() && node.kernel().filter(kernel -> ending
                ? kernel.hasLockspace() : !NAMES.stream().allMatch(kernel::isUsable)).isPresent()).findFirst()
                .map(node -> node.machine() + (ending ? " has not unmounted" : " cannot use its file systems"));
    }
}
