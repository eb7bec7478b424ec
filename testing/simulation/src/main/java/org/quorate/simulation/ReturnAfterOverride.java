package org.quorate.simulation;

import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.simulation.daemon.CmanTool;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.invariant.BootedNodesWait;
import org.quorate.time.Chance;

/**
 * The end of some runs: all nodes but one lose power, that one goes on by an override, and the others boot without a
 * link to it. The link returns before or after their wait for that node has ended, and one of them may fail meanwhile.
 */
final class ReturnAfterOverride {
    private static final ServiceName DATABASE = new ServiceName("service:db");
    private static final Duration STEP = Duration.ofSeconds(40);
    private static final List<Duration> WITHOUT_LINK = List.of(Duration.ofSeconds(45), Duration.ofSeconds(330));

    private ReturnAfterOverride() {}

    /**
     * The simulation of a configuration. Some seeds have this end, and leave post_join_delay unset for the whole run,
     * as {@code quorate setup} does.
     *
     * @param permille how many seeds do
     */
    static Simulation forSomeSeeds(long seed, int permille, String conf, Function<String, Simulation> scenario) {
        var chance = Chance.of(seed ^ Long.MIN_VALUE);
        if (!chance.permille(permille)) {
            return scenario.apply(conf);
        }
        return watched(scenario.apply(withDefaultDelay(conf))).leftToItselfAfter(site -> {
            var survivor = site.nodes().stream().filter(node -> runsDatabase(site, node)).findFirst()
                    .orElse(chance.oneOf(site.nodes()));
            override(site, survivor);
            site.nodes().forEach(node -> node.machine().powerOn());
            var withoutLink = chance.oneOf(WITHOUT_LINK);
            if (chance.permille(300)) {
                failDuringFencing(site, survivor, chance);
            }
            runFor(site, withoutLink);
            forLinks(site, survivor, site.links()::mend);
            site.nodes().forEach(node -> node.machine().powerOn());
        }, new EveryServiceRuns());
    }

    static String withDefaultDelay(String conf) {
        return conf.replaceFirst(" post_join_delay=\"\\d+\"", "");
    }

    /** Adds the invariant of a cluster that leaves post_join_delay unset. */
    static Simulation watched(Simulation simulation) {
        boolean onlySwitch = simulation.config().nodes().stream().flatMap(node -> node.methods().stream())
                .flatMap(method -> method.devices().stream()).allMatch(use -> use.agent().equals("fence_brocade"));
        var waits = new BootedNodesWait(simulation.config().cman().twoNode(), onlySwitch);
        return simulation.with(site -> waits.watch(site.world())).always(waits);
    }

    /** Cuts the power of all other nodes and the links to them, and lets the survivor go on alone. */
    static void override(Site site, SimulatedNode survivor) {
        site.world().trace().say("fault", "all nodes but " + survivor.machine() + " lose power, and it is overridden");
        site.nodes().stream().filter(node -> node != survivor).forEach(node -> node.machine().powerOff());
        forLinks(site, survivor, site.links()::cut);
        runFor(site, STEP);
        CmanTool.expect(survivor, 1);
        runFor(site, STEP);
        // No storage method serves a takeover by order.
        site.nodes().stream().filter(node -> node != survivor && lacksPowerMethod(node)).forEach(node -> {
            survivor.vouchForOff(node);
            runFor(site, Duration.ofSeconds(1));
        });
        if (site.services().contains(DATABASE)) {
            survivor.rgmanager().ifPresent(manager -> manager.ask(
                    new RgRequest.Act(ServiceRequest.FORCE, DATABASE, 0, false), _ -> { }));
            runFor(site, STEP);
        }
    }

    /** One of the others loses its power for a while, as soon as the survivor has lost its own. */
    private static void failDuringFencing(Site site, SimulatedNode survivor, Chance chance) {
        var other = chance.oneOf(site.nodes().stream().filter(node -> node != survivor).toList()).machine();
        var time = site.world().time();
        var end = time.now().plus(WITHOUT_LINK.getLast());
        while (survivor.machine().isOn() && time.now().isBefore(end)) {
            runFor(site, Duration.ofMillis(100));
        }
        other.powerOff();
        runFor(site, STEP);
        other.powerOn();
    }

    private static boolean lacksPowerMethod(SimulatedNode node) {
        return node.config().node(node.machine().name().name())
                .filter(one -> one.storageMethods().equals(one.methods())).isPresent();
    }

    private static boolean runsDatabase(Site site, SimulatedNode node) {
        return site.resources().isRunning(node.machine().id(), DATABASE.text(), "role:pg");
    }

    private static void forLinks(Site site, SimulatedNode survivor, BiConsumer<NodeId, NodeId> change) {
        var own = survivor.machine().id();
        site.nodes().stream().filter(node -> node != survivor).map(node -> node.machine().id()).forEach(other -> {
            change.accept(own, other);
            change.accept(other, own);
        });
    }

    private static void runFor(Site site, Duration time) {
        site.world().time().runUntil(site.world().time().now().plus(time));
    }
}
