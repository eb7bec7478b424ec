package org.quorate.simulation;

import java.time.Duration;
import java.util.Optional;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.fault.FaultContext;
import org.quorate.simulation.fault.SlowFaults;
import org.quorate.simulation.invariant.AtRest;
import org.quorate.simulation.invariant.Undisturbed;
import org.quorate.time.Chance;
import org.quorate.time.Moment;

/** Daemons of a quiet cluster pause for up to a minute, and launches fail. No node and no resource may stop. */
final class SlowScenario {
    private static final Duration LOOK = Duration.ofSeconds(5);
    /** The first placements and failbacks are over by then, and the nodes count as healthy. */
    private static final Duration SETTLING = Duration.ofSeconds(45);

    private SlowScenario() {}

    /** The seed chooses the nodes, the token timeout, a quorum disk, and central processing. */
    static Simulation of(long seed) {
        var chance = Chance.of(~seed);
        var text = Simulation.text(Scenario.fixture(seed));
        var timed = chance.permille(700) ? text.replaceFirst("<totem[^>]*/>", "") : text;
        var voted = chance.permille(200) ? QuorumDiskScenario.withDefaultDisk(timed) : timed;
        var undisturbed = new Undisturbed();
        return Scenario.checked(seed, " --slow", chance.permille(200) ? Scenario.centrally(voted) : voted)
                .always(undisturbed).eventually(SlowScenario::pausedDaemon, new EveryServiceRuns()).with(site -> {
                    site.nodes().forEach(SimulatedNode::runsNoLockUser);
                    site.world().time().after(SETTLING, () -> begin(site, chance, undisturbed));
                });
    }

    private static void begin(Site site, Chance chance, Undisturbed undisturbed) {
        if (new EveryServiceRuns().missing(site).or(() -> new AtRest().missing(site)).isPresent()) {
            site.world().time().after(LOOK, () -> begin(site, chance, undisturbed));
            return;
        }
        undisturbed.begin();
        var scene = new FaultContext(site, chance, Moment.START.plus(Duration.ofMinutes(Scenario.MINUTES)));
        SlowFaults.pausedDaemons().begin(scene);
        SlowFaults.failingLaunches().begin(scene);
    }

    private static Optional<String> pausedDaemon(Site site) {
        return site.nodes().stream().flatMap(node -> SlowFaults.DAEMONS.stream().map(node.machine()::process))
                .flatMap(Optional::stream).filter(process -> process.wasPausedWithin(LOOK)).findFirst()
                .map(process -> process + " is stopped");
    }
}
