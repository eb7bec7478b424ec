package org.quorate.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import org.quorate.config.ClusterConfig;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.fault.Commands;
import org.quorate.simulation.fault.Degradations;
import org.quorate.simulation.fault.DiskFaults;
import org.quorate.simulation.fault.Fault;
import org.quorate.simulation.fault.Faults;
import org.quorate.simulation.fault.OrderlyFaults;
import org.quorate.simulation.fault.WatchdogFaults;
import org.quorate.simulation.invariant.MemberOrVictim;
import org.quorate.simulation.invariant.NothingHeldOnceSettled;
import org.quorate.time.Chance;

/** The simulator's clusters with watchdogs, whose clocks and timers differ by up to 5 %. */
final class WatchdogScenario {
    private static final int MOST_DRIFT_PERMILLE = 25;

    private WatchdogScenario() {}

    /** The seed chooses the nodes, a disk or an arbiter, fence devices, the timeouts, and updates of those. */
    static Simulation of(long seed) {
        var chance = Chance.of(~seed);
        var fixture = Scenario.fixture(seed);
        boolean disk = fixture.startsWith("two") || chance.permille(300);
        boolean devices = chance.permille(400);
        var text = Simulation.text(fixture);
        var voted = seed / 4 % 2 == 0 ? QuorumDiskScenario.withDefaultDisk(text) : QuorumDiskScenario.withArbiter(text);
        var plain = disk ? voted : text;
        boolean commands = chance.permille(333);
        var more = commands ? Commands.all() : chance.oneOf(List.of(List.<Fault>of(), Degradations.all()));
        // Without devices, only the implied wait_for_all keeps nodes that an override has left out from starting again.
        var base = devices ? plain : commands ? withoutMethods(plain) : withoutDevices(plain);
        var simulation = cluster(seed, withWatchdog(base, chance.between(2, 5)))
                .with(site -> drift(site, chance)).faults(Faults.all()).faults(WatchdogFaults.all())
                .faults(disk ? DiskFaults.all() : List.of())
                .faults(more)
                .faults(devices ? Faults.noFencing() : Faults.crashes());
        return devices && chance.permille(500) ? simulation.faults(updates(base, chance)) : simulation;
    }

    /**
     * Watchdogs among stalled disks and orderly shutdowns, with few other faults, so that most nodes are mostly
     * healthy. The seed chooses the nodes, an arbiter, and fence devices.
     */
    static Simulation orderly(long seed) {
        var chance = Chance.of(~seed);
        var fixture = Scenario.fixture(seed);
        var text = Simulation.text(fixture);
        var plain = fixture.startsWith("two") || chance.permille(300) ? QuorumDiskScenario.withArbiter(text)
                : text.replaceFirst("<totem[^>]*/>", "");
        var conf = withWatchdog(chance.permille(300) ? plain : withoutDevices(plain), 4);
        return cluster(seed, " --orderly", conf).with(site -> {
            site.group().judgeSilenceLocally();
            site.nodes().forEach(SimulatedNode::runsNoLockUser);
        }).faults(OrderlyFaults.stalledDisks().oftener(2), OrderlyFaults.shutdowns())
                .faults(chance.oneOf(List.of(new Fault[] {}, new Fault[] {}, new Fault[] {Faults.crashes()},
                        new Fault[] {OrderlyFaults.lostNodes()})));
    }

    /**
     * A cluster without faults. {@link MemberOrVictim} counts every running cmand as a holder, but a node that has
     * released its locks in time is meant to run on. So the watchdog's own claim takes its place.
     */
    static Simulation cluster(long seed, String conf) {
        return cluster(seed, " --watchdog", conf);
    }

    private static Simulation cluster(long seed, String option, String conf) {
        return Scenario.alwaysWith(Simulation.of(seed, seed + option, conf.getBytes(UTF_8)), false,
                new NothingHeldOnceSettled()).eventually(new EveryServiceRuns());
    }

    static String withWatchdog(String conf, int timeout) {
        return conf.replace("<fence_daemon ", "<fence_daemon watchdog='/dev/watchdog' watchdog_timeout='" + timeout
                + "' ");
    }

    /** The same nodes without fence methods, of which any majority may start the cluster. */
    static String withoutDevices(String conf) {
        return withoutMethods(conf).replaceFirst("<cman", "<cman wait_for_all='0'");
    }

    private static String withoutMethods(String conf) {
        return conf.replaceAll("(?s)<fence>.*?</fence>", "");
    }

    static void drift(Site site, Chance chance) {
        for (var node : site.nodes()) {
            node.clockRunsAt(rate(chance));
            node.watchdog().runsAt(rate(chance));
        }
    }

    private static double rate(Chance chance) {
        return 1 + chance.oneOf(List.of(-MOST_DRIFT_PERMILLE, 0, MOST_DRIFT_PERMILLE)) / 1000.0;
    }

    /** The watchdog is removed, added, or given another timeout. */
    private static Fault updates(String base, Chance chance) {
        return new Fault("watchdog update", Duration.ofSeconds(25), scene -> {
            var conf = chance.permille(400) ? base : withWatchdog(base, chance.between(2, 8));
            var version = "config_version=\"" + (scene.site().present().version() + 1) + "\"";
            var next = ClusterConfig.read(conf.replaceFirst("config_version=\"\\d+\"", version).getBytes(UTF_8))
                    .config().orElseThrow();
            scene.site().nodes().forEach(node -> node.configure(next));
        });
    }
}
