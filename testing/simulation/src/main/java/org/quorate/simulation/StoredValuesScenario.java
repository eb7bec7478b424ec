package org.quorate.simulation;

import java.util.List;
import org.quorate.simulation.fault.Commands;
import org.quorate.simulation.fault.Faults;
import org.quorate.simulation.fault.ManagerFaults;
import org.quorate.time.Chance;

/** A database that counts its commits in a stored value, in every kind of cluster in which a minority can go on. */
final class StoredValuesScenario {
    private static final String SERVICES = """
            <rm status_poll_interval="2">
              <service name="db" instances="all"><db name="pg" port="1"/><primary/></service>
            </rm>""";

    private StoredValuesScenario() {}

    /** The seed chooses the nodes; a quorum disk, an arbiter or last node standing; and whether votes are commanded. */
    static Simulation of(long seed) {
        var chance = Chance.of(~seed);
        var plain = conf(Scenario.fixture(seed));
        var conf = chance.oneOf(List.of(plain, plain, Scenario.lastNodeStanding(plain),
                QuorumDiskScenario.withDefaultDisk(plain), QuorumDiskScenario.withArbiter(plain)));
        return chance.permille(300) ? of(seed, conf).faults(Commands.all())
                : ReturnAfterOverride.forSomeSeeds(seed, 400, conf, chosen -> of(seed, chosen));
    }

    private static Simulation of(long seed, String conf) {
        return Scenario.checked(seed, " --stored", conf)
                .faults(ManagerFaults.stoppedManagers(), ManagerFaults.blackouts(), Faults.crashes())
                .faults(List.of(ManagerFaults.slowAttributeDisks(), Faults.daemonCrashes(), Faults.shutDowns(),
                        Faults.partitions(Faults.Partition.FULL), Faults.pauses(), Faults.clockJumps()))
                .eventually(new EveryServiceRuns());
    }

    /** A fixture with the database as its only service. */
    static String conf(String fixture) {
        return Simulation.text(fixture).replaceFirst("(?s)<rm .*</rm>", SERVICES);
    }
}
