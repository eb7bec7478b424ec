package org.quorate.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.simulation.daemon.CmanTool;
import org.quorate.simulation.daemon.Rgmanager;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.fault.Faults;
import org.quorate.simulation.fault.ManagerFaults;
import org.quorate.simulation.invariant.ForcedStartsHold;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Chance;

/**
 * A database whose nodes lose power again and again. Any of them return, in any order, and an impatient administrator
 * overrides quorum and forces the database to start. At the end all return, and one side is chosen if that is needed.
 */
final class ForcedStartsScenario {
    static final ServiceName DATABASE = new ServiceName("service:db");
    private static final Duration STEP = Duration.ofSeconds(40);
    private static final List<Duration> GAPS = List.of(Duration.ZERO, Duration.ofSeconds(2), Duration.ofSeconds(10),
            STEP);

    private final Site site;
    private final Chance chance;
    /** How many commits have been confirmed. */
    private long commits;

    private ForcedStartsScenario(Site site, Chance chance) {
        this.site = site;
        this.chance = chance;
        site.world().watch(event -> commits += event instanceof WorldEvent.CountConfirmed ? 1 : 0);
    }

    /** No clock jumps: only clocks show whether an overruled node was used before the force or after it. */
    static Simulation of(long seed) {
        var chance = Chance.of(~seed);
        var plain = ReturnAfterOverride.withDefaultDelay(StoredValuesScenario.conf(Scenario.fixture(seed)));
        var conf = chance.oneOf(List.of(plain, plain, plain, Scenario.lastNodeStanding(plain),
                QuorumDiskScenario.withArbiter(plain)));
        return Scenario.checked(seed, " --forced", conf).always(new ForcedStartsHold())
                .with(site -> site.nodes().forEach(SimulatedNode::runsNoLockUser))
                .faults(ManagerFaults.stoppedManagers(), Faults.crashes()).eventually(new EveryServiceRuns())
                .leftToItselfAfter(site -> new ForcedStartsScenario(site, chance).play(), new EveryServiceRuns());
    }

    private void play() {
        for (int rounds = chance.between(2, 6); rounds > 0; rounds--) {
            cutPower();
            var order = shuffled();
            int first = chance.permille(600) ? 1 : chance.between(1, order.size());
            boot(order.subList(0, first));
            insist(order.getFirst());
            if (chance.permille(300)) {
                boot(order.subList(first, chance.between(first, order.size())));
            }
        }
        if (chance.permille(700)) {
            cutPower();
        }
        boot(shuffled());
        // A takeover may have switched off one that was booting.
        boot(shuffled());
        if (!commitsWithin(STEP.multipliedBy(2))) {
            var chosen = chance.oneOf(site.nodes());
            ask(chosen, ServiceRequest.DISABLE, 0);
            runFor(STEP);
            // An overruled node is no choice, and the next one is tried then.
            shuffled().stream().takeWhile(_ -> !commitsWithin(STEP)).forEach(node -> force(site, node));
        }
        if (!commitsWithin(STEP)) {
            throw new AssertionError("no commit is confirmed, although all nodes are back and each was forced");
        }
    }

    /** One after another, so that the last ones may go on alone. */
    private void cutPower() {
        for (var node : shuffled()) {
            node.machine().powerOff();
            runFor(chance.oneOf(GAPS));
        }
        // Fencing may have rebooted one.
        site.nodes().forEach(node -> node.machine().powerOff());
    }

    /** Some rgmanagers start well after their cmand. */
    private void boot(List<SimulatedNode> nodes) {
        for (var node : nodes) {
            if (!node.machine().isOn()) {
                node.machine().powerOn();
                if (chance.permille(300)) {
                    node.stopManager(false);
                    site.world().time().after(chance.between(Duration.ZERO, STEP), node::startManager);
                }
                runFor(chance.oneOf(GAPS));
            }
        }
        runFor(STEP);
    }

    /** The power may fail again at any step of the force. */
    private void insist(SimulatedNode node) {
        if (node.rgmanager().flatMap(Rgmanager::records).isEmpty()) {
            CmanTool.expect(node, 1);
        }
        if (!commitsWithin(STEP) && chance.permille(850)) {
            force(site, node);
            runFor(chance.permille(250) ? chance.between(Duration.ZERO, Duration.ofMillis(200)) : STEP);
        }
    }

    /** Gives the order, if the node's rgmanager can take one. */
    static void force(Site site, SimulatedNode node) {
        if (node.rgmanager().flatMap(Rgmanager::records).isPresent()) {
            site.world().trace().say("fault", "the database is forced to start on " + node.machine());
            site.world().happened(new WorldEvent.Forced(node.machine().id(), site.nodes().stream()
                    .filter(one -> one.rgmanager().flatMap(Rgmanager::records).isPresent())
                    .map(one -> one.machine().id()).toList()));
            ask(node, ServiceRequest.FORCE, node.machine().id().number());
        }
    }

    private static void ask(SimulatedNode node, ServiceRequest request, int target) {
        node.rgmanager().ifPresent(manager -> manager.ask(new RgRequest.Act(request, DATABASE, target, false),
                _ -> { }));
    }

    private boolean commitsWithin(Duration time) {
        long before = commits;
        runFor(time);
        return commits > before;
    }

    private List<SimulatedNode> shuffled() {
        var order = new ArrayList<SimulatedNode>();
        site.nodes().forEach(node -> order.add(chance.below(order.size() + 1), node));
        return order;
    }

    private void runFor(Duration time) {
        site.world().time().runUntil(site.world().time().now().plus(time));
    }
}
