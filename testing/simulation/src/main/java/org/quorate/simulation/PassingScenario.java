package org.quorate.simulation;

import java.time.Duration;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.fault.FaultContext;
import org.quorate.simulation.fault.PassingFaults;
import org.quorate.simulation.world.WorldEvent;

/** After faults that pass by themselves, every node is back and every service runs, with no administrator. */
final class PassingScenario {
    /** Longer than any power cut of {@link PassingFaults}. */
    private static final Duration LONGEST_OFF = Duration.ofSeconds(45);

    private PassingScenario() {}

    /** The seed chooses the nodes, the quorum disk, and whether programs other than rgmanager take locks. */
    static Simulation of(long seed) {
        var conf = Simulation.text(Scenario.fixture(seed));
        return Scenario.checked(seed, " --passing", seed / 4 % 2 == 0 ? conf : QuorumDiskScenario.withDefaultDisk(conf))
                .eventually(new EveryServiceRuns())
                .with(site -> site.nodes().stream().filter(_ -> seed / 8 % 2 == 0)
                        .forEach(SimulatedNode::runsNoLockUser))
                .leftToItselfAfter(PassingScenario::begin, new EveryServiceRuns());
    }

    private static void begin(Site site) {
        var world = site.world();
        // The simulated fence devices leave some machines off, which is a fault that does not pass.
        world.watch(event -> {
            if (event instanceof WorldEvent.PoweredOff(var node)) {
                world.time().after(LONGEST_OFF, world.machine(node)::powerOn);
            }
        });
        var never = world.time().now().plus(Duration.ofDays(1));
        PassingFaults.begin(new FaultContext(site, world.chance().branch(), never));
    }
}
