package org.quorate.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.config.NodeConfig;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.simulation.daemon.Rgmanager;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.fault.AdminSession;
import org.quorate.simulation.fault.Drains;
import org.quorate.simulation.invariant.AtRest;
import org.quorate.simulation.invariant.NoAddedOwner;
import org.quorate.simulation.invariant.NoTwoHolders;
import org.quorate.simulation.world.RunningResources;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Chance;
import org.quorate.time.Moment;

/**
 * An administrator mounts a disk or starts a program by hand while its service waits for a start or a move, without
 * telling the cluster. The wait then ends, and the administrator tidies up some time later and takes the next.
 */
final class ByHandDuringWaits {
    private static final String SERVICES = """
            <rm status_poll_interval="2">
              <failoverdomains>
                <failoverdomain name="first" ordered="1"><failoverdomainnode name="node1"/></failoverdomain>
                <failoverdomain name="pair" restricted="1">
                  <failoverdomainnode name="node1"/><failoverdomainnode name="node2"/></failoverdomain>
              </failoverdomains>
              <service name="app" domain="first"><script name="app" file="/app"/></service>
              <service name="files" domain="first" recovery="relocate"><fs name="files" device="/dev/files"/>
                <ip address="10.1.0.2"/><script name="files" file="/files"/></service>
              <service name="paired" domain="pair"><fs name="paired" device="/dev/paired"/>
                <script name="paired" file="/paired"/></service>
              <service name="base"><ip address="10.1.0.3"/></service>
              <service name="top" depend="service:base"><fs name="top" device="/dev/top"/>
                <script name="top" file="/top"/></service>
              <vm name="guest" domain="first"/>
            </rm>""";
    private static final String PAIRED = "service:paired";
    private static final ServiceName BASE = new ServiceName("service:base");
    private static final ServiceName TOP = new ServiceName("service:top");
    private static final SortedMap<String, List<String>> RESOURCES = new TreeMap<>(Map.of(
            "service:app", List.of("script:app"), "service:files", List.of("fs:files", "ip:10.1.0.2", "script:files"),
            PAIRED, List.of("fs:paired", "script:paired"), BASE.text(), List.of("ip:10.1.0.3"),
            TOP.text(), List.of("fs:top", "script:top"), "vm:guest", List.of("vm:guest")));
    private static final Moment END = Moment.START.plus(Duration.ofMinutes(Scenario.MINUTES));
    /** The rest of a round of probes, the second for which it counts, a move's stop, and two resources' starts. */
    private static final Duration UNSEEN = Duration.ofSeconds(5);
    private static final Duration A_WHILE = Duration.ofSeconds(3);
    /** Longer than the first two pauses between retries. */
    private static final Duration RETRIES = Duration.ofSeconds(25);

    private final Site site;
    private final Chance chance;
    private final AdminSession admin;
    private final Drains drains;
    /** The nodes that a drain or a ban keeps the present service from. */
    private List<NodeId> barred = List.of();
    /** The nodes that lose their rgmanager during the present wait, and so can hide a copy. */
    private List<NodeId> absent = List.of();
    /** Whether the administrator has done the last piece of work, and has tidied up after it. */
    private boolean finished;

    /** The things that a start waits for. The last four come to a service that runs. */
    private enum Wait { RETRY, LIFTED_BAN, ENDED_DRAIN, UNLOCK, NEW_MEMBER, ORDER, FAILBACK, BAN, DRAIN, MOVE }

    private ByHandDuringWaits(Site site, Chance chance, Drains drains) {
        this.site = site;
        this.chance = chance;
        this.drains = drains;
        admin = new AdminSession(site, chance);
    }

    static Simulation of(long seed) {
        String conf = Scenario.withServices(seed, SERVICES);
        var invariant = new NoAddedOwner(UNSEEN);
        var administrators = new ArrayList<ByHandDuringWaits>();
        return Simulation.of(seed, seed + " --by-hand", conf.getBytes(UTF_8)).with(invariant::watch).with(site -> {
            site.nodes().forEach(SimulatedNode::runsNoLockUser);
            administrators.add(new ByHandDuringWaits(site, Chance.of(~seed), new Drains(conf)));
            invariant.permitted(administrators.getLast()::permits);
            administrators.getLast().awaitWell();
        }).always(invariant, new NoTwoHolders()).servicesLeftAlone()
                .eventually(_ -> administrators.getLast().unfinished(), new AtRest());
    }

    private boolean permits(NodeId node, String service) {
        return !barred.contains(node) && (!service.equals(PAIRED) || node.number() <= 2);
    }

    private Optional<String> unfinished() {
        return admin.unwell(RESOURCES)
                .or(() -> finished ? Optional.empty() : Optional.of("the administrator is still at work"));
    }

    private void awaitWell() {
        admin.after(A_WHILE, () -> admin.when(() -> admin.unwell(RESOURCES).isEmpty(), this::begin));
    }

    private void begin() {
        finished = !site.world().time().now().isBefore(END);
        if (finished) {
            return;
        }
        site.world().happened(new WorldEvent.Disturbed(List.of(), END.plus(Duration.ofMinutes(5))));
        var service = new ServiceName(chance.oneOf(List.copyOf(RESOURCES.keySet())));
        var wait = chance.permille(200) ? Wait.RETRY : chance.oneOf(List.of(Wait.values()));
        boolean runs = wait.compareTo(Wait.FAILBACK) >= 0;
        // A service that is down keeps its dependent waiting. While starts are locked, the dependent is not stopped.
        var worked = service.equals(BASE) && !runs && wait != Wait.UNLOCK ? TOP : service;
        admin.say("works on " + worked + ", while " + service + " waits for " + wait);
        Runnable end = cause(wait, service);
        admin.after(A_WHILE, () -> admin.when(() -> runs ? isAtRest(worked) : isDown(worked) && isDown(service), () ->
                // Until then, a start still belongs to the failover.
                admin.after(A_WHILE.plusSeconds(1), () -> {
                    work(worked);
                    admin.after(chance.between(A_WHILE, A_WHILE.multipliedBy(4)), () -> {
                        end.run();
                        admin.after(wait == Wait.RETRY ? RETRIES : A_WHILE.multipliedBy(4), () -> tidy(worked));
                    });
                })));
    }

    /** Brings a wait about, and returns what ends it. */
    private Runnable cause(Wait wait, ServiceName service) {
        var owner = site.node(new NodeId(admin.record(service).orElseThrow().owner()));
        var all = site.nodes().stream().map(node -> node.machine().id()).toList();
        return switch (wait) {
            case RETRY -> {
                String resource = chance.oneOf(RESOURCES.get(service.text()));
                all.forEach(node -> site.agents().breakStart(node, resource));
                site.resources().stopped(owner.machine().id(), service.text(), resource);
                yield site.agents()::mend;
            }
            case LIFTED_BAN -> {
                ban(service, all);
                yield () -> {
                    var node = chance.oneOf(all);
                    boolean alone = chance.permille(500);
                    barred = all.stream().filter(one -> alone && !one.equals(node)).toList();
                    admin.order(new ServiceOrder.LiftBan(service, alone ? node.number() : 0));
                };
            }
            case ENDED_DRAIN -> {
                drain(all);
                yield () -> drain(chance.permille(500) ? List.of() : List.of(chance.oneOf(all)));
            }
            case UNLOCK -> {
                admin.lockStarts(true);
                admin.after(Duration.ofSeconds(1), owner::reboot);
                absent = List.of(owner.machine().id());
                // A command is lost while the managers take the rebooted node back.
                yield () -> admin.when(() -> !admin.managers().isEmpty(), () -> admin.lockStarts(false));
            }
            case NEW_MEMBER -> {
                admin.ask(ServiceRequest.STOP_USER, service, 0, () -> { });
                var node = chance.oneOf(site.nodes());
                absent = List.of(node.machine().id());
                yield chance.permille(500) ? node::reboot : () -> restartManager(node);
            }
            case ORDER -> {
                admin.ask(ServiceRequest.DISABLE, service, 0, () -> { });
                yield () -> admin.ask(ServiceRequest.ENABLE, service, 0, () -> { });
            }
            case FAILBACK -> {
                var preferred = site.nodes().getFirst();
                absent = List.of(preferred.machine().id());
                preferred.stopManager(true);
                yield preferred::startManager;
            }
            case BAN -> () -> ban(service, List.of(owner.machine().id()));
            case DRAIN -> () -> drain(List.of(owner.machine().id()));
            case MOVE -> () -> admin.ask(chance.oneOf(List.of(ServiceRequest.RELOCATE, ServiceRequest.RESTART)),
                    service, chance.permille(500) ? 0 : chance.oneOf(all).number(), () -> { });
        };
    }

    private void ban(ServiceName service, List<NodeId> nodes) {
        barred = nodes;
        nodes.forEach(node -> admin.order(new ServiceOrder.Ban(service, node.number(), 0)));
    }

    /** A drain ends only when its node has the update, and another node may get that first. */
    private void drain(List<NodeId> nodes) {
        barred = Stream.concat(barred.stream(), nodes.stream()).toList();
        admin.after(A_WHILE.plusSeconds(1), () -> barred = nodes);
        drains.set(site, nodes);
    }

    private void restartManager(SimulatedNode node) {
        node.stopManager(true);
        admin.when(() -> node.rgmanager().isEmpty(), node::startManager);
    }

    private boolean isDown(ServiceName service) {
        return admin.record(service).filter(one -> one.is(ServiceState.STOPPED, ServiceState.DISABLED)).isPresent();
    }

    private boolean isAtRest(ServiceName service) {
        return admin.record(service).filter(one -> one.is(ServiceState.STARTED)).isPresent();
    }

    /** Brings some of a service up on a member that does not run it. */
    private void work(ServiceName service) {
        var resources = site.resources();
        var all = RESOURCES.get(service.text());
        var nodes = site.nodes().stream().map(node -> node.machine().id()).filter(node -> !absent.contains(node)
                && admin.record(service).filter(record -> record.holder() != node.number()).isPresent()).toList();
        if (nodes.isEmpty()) {
            return;
        }
        var node = chance.oneOf(nodes);
        for (String resource : chance.permille(300) ? all : List.of(chance.oneOf(all))) {
            boolean aside = resource.startsWith("fs:") && chance.permille(400);
            admin.say((aside ? "mounts elsewhere " : "starts ") + resource + " on " + node);
            resources.startedByHand(node, aside ? RunningResources.OUTSIDE : service.text(), resource);
        }
    }

    private void tidy(ServiceName service) {
        admin.removeCopies(service, RESOURCES.get(service.text()));
        site.services().forEach(one -> admin.order(new ServiceOrder.LiftBan(one, 0)));
        if (site.present().nodes().stream().anyMatch(NodeConfig::maintenance)) {
            drains.set(site, List.of());
        }
        barred = List.of();
        absent = List.of();
        admin.after(A_WHILE.multipliedBy(2), this::startWhatIsDown);
    }

    /** An order that was refused has to be given again, and an event master does not retry. */
    private void startWhatIsDown() {
        if (admin.unwell(RESOURCES).isEmpty()) {
            awaitWell();
            return;
        }
        if (admin.managers().stream().anyMatch(Rgmanager::isLocked)) {
            admin.lockStarts(false);
        }
        site.services().stream().filter(this::isDown)
                .forEach(service -> admin.ask(ServiceRequest.ENABLE, service, 0, () -> { }));
        admin.after(A_WHILE.multipliedBy(2), this::startWhatIsDown);
    }
}
