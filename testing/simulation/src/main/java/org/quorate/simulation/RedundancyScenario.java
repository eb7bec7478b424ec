package org.quorate.simulation;

import java.time.Duration;
import org.quorate.simulation.fault.DiskFaults;
import org.quorate.simulation.fault.FaultContext;
import org.quorate.simulation.fault.Faults;
import org.quorate.simulation.fault.RedundancyFaults;
import org.quorate.simulation.invariant.Undisturbed;

/** The simulator's clusters with an arbiter and two links. */
final class RedundancyScenario {
    private RedundancyScenario() {}

    /** Lost links and arbiters among all other faults. */
    static Simulation amongOthers(long seed) {
        return cluster(seed, " --arbiter", conf(seed)).faults(Faults.all()).faults(DiskFaults.all())
                .faults(RedundancyFaults.linkCut(), RedundancyFaults.arbiterOutage());
    }

    /** Lost links and arbiters alone, which must interrupt nothing. Every other group of four seeds has watchdogs. */
    static Simulation alone(long seed) {
        var undisturbed = new Undisturbed();
        var conf = seed / 4 % 2 == 0 ? conf(seed) : WatchdogScenario.withWatchdog(conf(seed), 4);
        return cluster(seed, " --redundant", conf)
                .always(undisturbed).leftToItselfAfter(site -> {
                    undisturbed.begin();
                    var end = site.world().time().now().plus(Duration.ofDays(1));
                    var scene = new FaultContext(site, site.world().chance().branch(), end);
                    RedundancyFaults.linkCut().begin(scene);
                    RedundancyFaults.arbiterOutage().begin(scene);
                }, new EveryServiceRuns());
    }

    private static String conf(long seed) {
        return QuorumDiskScenario.withArbiter(Simulation.text(Scenario.fixture(seed)));
    }

    private static Simulation cluster(long seed, String option, String conf) {
        return Scenario.checked(seed, option, conf).eventually(new EveryServiceRuns());
    }
}
