package org.quorate.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.simulation.daemon.Rgmanager;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.fault.AdminSession;
import org.quorate.simulation.fault.Drains;
import org.quorate.simulation.fault.FaultContext;
import org.quorate.simulation.fault.MoveFault;
import org.quorate.simulation.invariant.NoNeedlessOutage;
import org.quorate.time.Chance;
import org.quorate.time.Moment;

/**
 * Planned moves in a quiet cluster, one after the other: relocations, drains, and the failbacks after them. Nodes lack
 * something, their tests hang or lie, and half of the moves meet a fault at a random step. Nobody repairs a service.
 */
final class MovesScenario {
    static final String SERVICES = """
            <rm status_poll_interval="2">
            <failoverdomains><failoverdomain name="first" ordered="1"><failoverdomainnode name="node1" priority="1"/>
            <failoverdomainnode name="node2" priority="2"/></failoverdomain></failoverdomains>
            <service name="app" with="store"><script name="app" file="/app"/></service>
            <service name="store"><fs name="store" device="/dev/sdb"/><ip address="10.1.0.2"/>
            <script name="store" file="/store"/></service>
            <service name="web" domain="first"><ip address="10.1.0.1"/><script name="web" file="/web"/></service>
            </rm>""";
    private static final ServiceName WEB = ServiceName.parse("web");
    private static final ServiceName STORE = ServiceName.parse("store");
    private static final ServiceName FOLLOWER = ServiceName.parse("app");
    private static final SortedMap<String, List<String>> RESOURCES = new TreeMap<>(Map.of(
            FOLLOWER.text(), List.of("script:app"), STORE.text(), List.of("fs:store", "ip:10.1.0.2", "script:store"),
            WEB.text(), List.of("ip:10.1.0.1", "script:web")));
    private static final Moment END = Moment.START.plus(Duration.ofMinutes(Scenario.MINUTES));
    /** A move of the longest service has fewer steps. */
    private static final int STEPS = 24;
    private static final int LOST_PERMILLE = 2;
    /** An update has reached all managers by then. */
    private static final Duration UPDATE = Duration.ofMillis(2500);
    /** A node has repeated its test by then, and a failback that waited for it has begun. */
    private static final Duration RETEST = Duration.ofSeconds(6);
    /** The real daemon gives a test up after this time. */
    private static final Duration HUNG_TEST = Duration.ofSeconds(8);
    /** A fault has passed by then, and a hung test has been repeated. */
    private static final Duration AFTER_TROUBLE = HUNG_TEST.plus(RETEST);
    /** A round of tests ends after 10 s, and is repeated once if the drain's own update arrives in the middle. */
    private static final Duration LONGEST_DRAIN = Duration.ofSeconds(25);

    private final Site site;
    private final Chance chance;
    private final AdminSession admin;
    private final Drains drains;
    private final NoNeedlessOutage outages;
    /** The node that the last move has drained; the next one ends that. */
    private Optional<NodeId> drained = Optional.empty();
    /** The counter of the present move, if that is to meet a fault. */
    private Optional<MoveSteps> steps = Optional.empty();
    /** The number of moves that are over, which is also the number of the present one. */
    private int moves;
    /** The number of the last move that has met a fault; -1 before the first. */
    private int disturbed = -1;

    private enum Kind { NAMED, UNNAMED, DRAIN, RESUME }

    private MovesScenario(Site site, Chance chance, Drains drains, NoNeedlessOutage outages) {
        this.site = site;
        this.chance = chance;
        this.drains = drains;
        this.outages = outages;
        admin = new AdminSession(site, chance);
    }

    /** The seed chooses the nodes and the mode of processing. */
    static Simulation of(long seed) {
        String conf = Scenario.withServices(seed, SERVICES);
        var outages = new NoNeedlessOutage();
        return Scenario.checked(seed, " --moves", conf).withoutOtherOrders().always(outages)
                .with(site -> new MovesScenario(site, Chance.of(~seed), new Drains(conf), outages).begin())
                .eventually(new EveryServiceRuns());
    }

    private void begin() {
        site.agents().taking(chance.oneOf(List.of(Duration.ofMillis(4), Duration.ofMillis(100))));
        site.nodes().forEach(SimulatedNode::runsNoLockUser);
        site.watchManagers(new LockOrder(site.servicesOf(site.config())));
        site.watchManagers((manager, event, effects) -> steps.ifPresent(one -> one.stepped(manager, event, effects)));
        whenWell(Duration.ofSeconds(15), this::move);
    }

    private void whenWell(Duration earliest, Runnable then) {
        admin.after(earliest, () -> admin.when(() -> admin.unwell(RESOURCES).isEmpty(), then));
    }

    private void move() {
        if (!site.world().time().now().plus(Duration.ofSeconds(10)).isBefore(END)) {
            return;
        }
        int number = moves;
        var kind = drained.isPresent() ? Kind.RESUME
                : chance.oneOf(List.of(Kind.NAMED, Kind.NAMED, Kind.NAMED, Kind.UNNAMED, Kind.DRAIN));
        var service = kind == Kind.RESUME ? WEB : chance.oneOf(List.of(WEB, STORE));
        var owner = new NodeId(admin.record(service).orElseThrow().owner());
        var others = site.nodes().stream().map(node -> node.machine().id()).filter(id -> !id.equals(owner)).toList();
        var target = kind == Kind.RESUME ? drained.orElseThrow() : chance.oneOf(others);
        var unready = chance.permille(550) ? List.<NodeId>of() : chance.permille(350) ? others
                : others.stream().filter(node -> node.equals(target) || chance.permille(200)).toList();
        boolean nowhere = unready.size() == others.size();
        // A drain tries a node that is not ready if there is no other, so only a wrong test lets it succeed.
        boolean wrong = nowhere && kind == Kind.DRAIN || chance.permille(200);
        spoil(service, unready, wrong);
        boolean hangs = chance.permille(100);
        if (hangs) {
            site.lacks().delay(chance.oneOf(others), HUNG_TEST);
        }
        boolean faulty = chance.permille(500);
        site.links().worsen(Duration.ZERO, faulty ? LOST_PERMILLE : 0);
        outages.begin(site.world(), service.text(), wrong ? List.of() : unready, nowhere && kind != Kind.DRAIN, faulty);
        if (faulty) {
            var victim = chance.oneOf(List.of(owner, target, target, chance.oneOf(others)));
            steps = Optional.of(new MoveSteps(service, chance.between(1, STEPS), () -> disturb(service, victim)));
        }
        if (kind == Kind.DRAIN) {
            admin.after(LONGEST_DRAIN, () -> requireDrained(owner, number));
        }
        var pause = hangs ? AFTER_TROUBLE : unready.isEmpty() ? Duration.ZERO : RETEST;
        order(kind, service, owner, target, () -> end(number, pause));
    }

    /** Repairs the nodes once the move with this number is over, and begins the next. Only the first call counts. */
    private void end(int number, Duration pause) {
        whenWell(Duration.ZERO, () -> {
            if (moves == number) {
                moves++;
                steps = Optional.empty();
                outages.end();
                repair();
                whenWell(disturbed == number ? AFTER_TROUBLE : pause, this::move);
            }
        });
    }

    /** Has the tests of some nodes find a lack, for the service or for its follower. */
    private void spoil(ServiceName service, List<NodeId> nodes, boolean wrong) {
        var needy = service.equals(STORE) && chance.permille(300) ? FOLLOWER : service;
        for (var node : nodes) {
            admin.say("node " + node + (wrong ? " seems to lack" : " lacks") + " something for " + needy);
            site.lacks().add(node, needy);
            if (!wrong) {
                site.agents().breakStart(node, RESOURCES.get(needy.text()).getLast());
            }
        }
    }

    /** Gives the order, and runs {@code then} when the cluster has answered it or is acting on it. */
    private void order(Kind kind, ServiceName service, NodeId owner, NodeId target, Runnable then) {
        switch (kind) {
            case NAMED -> admin.ask(ServiceRequest.RELOCATE, service, target.number(), then);
            case UNNAMED -> admin.ask(ServiceRequest.RELOCATE, service, 0, then);
            case DRAIN, RESUME -> {
                drained = Optional.of(owner).filter(_ -> kind == Kind.DRAIN);
                drains.set(site, drained.stream().toList());
                admin.after(UPDATE, then);
            }
        }
    }

    /** A fault, or an administrator who stops the service and starts it again. The lacks are repaired at once. */
    private void disturb(ServiceName service, NodeId victim) {
        outages.end();
        int number = moves;
        disturbed = number;
        admin.after(Duration.ZERO, () -> {
            repair();
            if (chance.permille(100)) {
                // An enable that meets the end of the cancelled move is refused, so the administrator repeats it.
                Runnable again = () -> admin.ask(ServiceRequest.ENABLE, service, 0, () -> { });
                admin.ask(ServiceRequest.DISABLE, service, 0,
                        () -> admin.ask(ServiceRequest.ENABLE, service, 0, () -> admin.after(UPDATE, again)));
            } else {
                chance.oneOf(List.of(MoveFault.values())).hit(new FaultContext(site, chance, END), site.node(victim));
                // The answer to the order may be lost with its manager.
                admin.after(UPDATE, () -> end(number, AFTER_TROUBLE));
            }
        });
    }

    private void requireDrained(NodeId node, int number) {
        var left = site.resources().services(node);
        if (moves == number && disturbed != number && !left.isEmpty()) {
            throw new AssertionError("the drain of node " + node + " is held up: it still runs " + left + "; "
                    + admin.managers().stream().map(Rgmanager::unsettled).toList());
        }
    }

    private void repair() {
        site.lacks().clear();
        site.agents().mend();
    }
}
