package org.quorate.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import org.quorate.simulation.fault.Commands;
import org.quorate.simulation.fault.Degradations;
import org.quorate.simulation.fault.Fault;
import org.quorate.simulation.fault.Faults;
import org.quorate.simulation.fault.WatchdogFaults;
import org.quorate.simulation.invariant.NothingHeldOnceSettled;
import org.quorate.time.Chance;

/** The simulator's clusters whose first fence method only takes a node's disks away. */
final class StorageScenario {
    private StorageScenario() {}

    /** Whether this seed of the common faults fences by storage. Its lowest two bits choose the number of nodes. */
    static boolean isDrawnBy(long seed) {
        return Math.floorMod(seed >> 2, 9) == 4;
    }

    static Simulation of(long seed) {
        return of(seed, " --storage", Simulation.text(Scenario.fixture(seed)));
    }

    /** The seed chooses a third vote, watchdogs, keys or a SAN switch, and whether a power method follows. */
    static Simulation of(long seed, String option, String text) {
        var chance = Chance.of(~seed);
        var conf = byStorage(chance.permille(250) ? QuorumDiskScenario.withArbiter(text) : text, chance.permille(300));
        boolean watchdog = chance.permille(750);
        var guarded = watchdog ? WatchdogScenario.withWatchdog(conf, chance.between(2, 5)) : conf;
        // No switch decides the race of a pair.
        boolean bySwitch = chance.permille(300) && !conf.contains("two_node");
        var device = bySwitch ? guarded.replace("fence_scsi", "fence_brocade") : guarded;
        return ReturnAfterOverride.forSomeSeeds(seed, 250, device, chosen -> cluster(seed, option, chosen))
                .with(site -> WatchdogScenario.drift(site, chance)).faults(Faults.all())
                .faults(watchdog ? WatchdogFaults.all() : List.of())
                .faults(chance.oneOf(List.of(List.<Fault>of(), Degradations.all(), Commands.all())));
    }

    /** A cluster without faults. A node that was waited out may run on, as in {@link WatchdogScenario#cluster}. */
    static Simulation cluster(long seed, String option, String conf) {
        var simulation = Simulation.of(seed, seed + option, conf.getBytes(UTF_8));
        return Scenario.alwaysWith(simulation, simulation.config().cman().twoNode(), new NothingHeldOnceSettled())
                .eventually(new EveryServiceRuns(), new EveryNodeHasItsKey());
    }

    /** Gives each node {@code fence_scsi}, before its other methods or in their place. */
    static String byStorage(String conf, boolean keepPower) {
        return conf.replaceAll("(?s)<fence>(.*?)</fence>", "<fence><method name='disks'><device name='disks'/></method>"
                        + (keepPower ? "$1" : "") + "</fence><unfence><device name='disks' action='on'/></unfence>")
                .replace("<fencedevices>", "<fencedevices><fencedevice name='disks' agent='fence_scsi'/>");
    }
}
