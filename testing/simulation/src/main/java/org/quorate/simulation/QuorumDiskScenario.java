package org.quorate.simulation;

import java.util.List;
import org.quorate.simulation.fault.Commands;
import org.quorate.simulation.fault.Degradations;
import org.quorate.simulation.fault.DiskFaults;
import org.quorate.simulation.fault.Fault;
import org.quorate.simulation.fault.Faults;
import org.quorate.time.Chance;

/** The simulator's clusters with a quorum disk added. */
final class QuorumDiskScenario {
    /** The position of the heuristic without which a node's score is too low. */
    static final int VITAL_HEURISTIC = 0;
    /** The position of the heuristic without which a node's score is only lower. */
    static final int MINOR_HEURISTIC = 1;

    private static final List<String> OPTIONS = List.of("", "reboot='0'", "reboot='0' allow_kill='0'",
            "io_timeout='1'", "paranoid='1' max_error_cycles='6'");

    private QuorumDiskScenario() {}

    /** All faults of the other scenarios and those of the disk; the seed chooses nodes, votes and options. */
    static Simulation of(long seed) {
        var chance = Chance.of(~seed);
        var fixture = Scenario.fixture(seed);
        int votes = fixture.startsWith("two") ? 1 : chance.between(1, 4);
        return withoutFaults(seed, fixture, "votes='" + votes + "' " + chance.oneOf(OPTIONS))
                .faults(Faults.all()).faults(DiskFaults.all())
                .faults(chance.oneOf(List.of(List.<Fault>of(), Commands.all(), Degradations.all())));
    }

    /** A cluster whose {@code quorumd} has these attributes, with all invariants. */
    static Simulation withoutFaults(long seed, String fixture, String attributes) {
        var text = withDisk(Simulation.text(fixture), "<quorumd label='sim' " + attributes
                + "><heuristic program='vital' score='2'/><heuristic program='minor'/></quorumd>");
        return Scenario.checked(seed, " --qdisk", text).eventually(new EveryServiceRuns());
    }

    /**
     * This cluster.conf, with a quorum disk for a fifth of the seeds: 8 to 11, 28 to 31 and so on. It is that of
     * qdisk(5)'s example: default settings and one heuristic, which pings the router.
     */
    static String forSomeSeeds(long seed, String conf) {
        // The lowest two bits choose the number of nodes.
        return Math.floorMod(seed >> 2, 5) != 2 ? conf
                : withDisk(conf, "<quorumd label='sim'><heuristic program='ping'/></quorumd>");
    }

    static String withDefaultDisk(String conf) {
        return withDisk(conf, "<quorumd label='sim'/>");
    }

    /** To the cores, an arbiter is a disk with other defaults: it evicts nobody. */
    static String withArbiter(String conf) {
        return withDisk(conf, "<quorumd arbiter='sim'/>");
    }

    /** The disk replaces two-node mode, and needs the default token timeout. */
    private static String withDisk(String conf, String quorumd) {
        return conf.replaceFirst("<cman[^>]*/>", "<cman/>").replaceFirst("<totem[^>]*/>", quorumd);
    }
}
