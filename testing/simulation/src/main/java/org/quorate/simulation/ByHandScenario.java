package org.quorate.simulation;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.config.ClusterConfig;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.fault.AdminSession;
import org.quorate.simulation.invariant.AtRest;
import org.quorate.simulation.invariant.NoAddedOwner;
import org.quorate.simulation.invariant.NoTwoHolders;
import org.quorate.simulation.world.RunningResources;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Chance;
import org.quorate.time.Moment;

/**
 * An administrator stops or pauses a service, and starts, stops, mounts and promotes its resources by hand. The cluster
 * then gets the service back, with moves and failures, before the administrator tidies up and takes the next.
 */
final class ByHandScenario {
    private static final String SERVICES = """
            <rm status_poll_interval="2" keep_orders="1">
              <service name="db" instances="all"><db name="pg"/><primary><ip address="10.1.0.1"/></primary></service>
              <service name="app"><script name="app" file="/app"/></service>
              <service name="files" recovery="relocate"><fs name="data" device="/dev/data"/><ip address="10.1.0.2"/>
                <script name="files" file="/files" __independent_subtree="1"/></service>
              <vm name="guest"/>%s
            </rm>""";
    private static final String ADDED = """
            <service name="new"><fs name="new" device="/dev/new"/><script name="new" file="/new"/></service>""";
    private static final String NEW = "service:new";
    private static final String ROLE = "role:pg";
    private static final SortedMap<String, List<String>> RESOURCES = new TreeMap<>(Map.of(
            "service:db", List.of(ROLE, "ip:10.1.0.1"), "service:app", List.of("script:app"),
            "service:files", List.of("fs:data", "ip:10.1.0.2", "script:files"), "vm:guest", List.of("vm:guest"),
            NEW, List.of("fs:new", "script:new")));
    private static final Moment END = Moment.START.plus(Duration.ofMinutes(Scenario.MINUTES));
    private static final Duration A_WHILE = Duration.ofSeconds(3);

    private final long seed;
    private final Site site;
    private final Chance chance;
    private final AdminSession admin;
    private final NoAddedOwner invariant;
    /** Whether the administrator has done the last piece of work, and has tidied up after it. */
    private boolean finished;

    /** The ways to take a service out of the cluster's charge. */
    private enum Hold { DISABLE, FREEZE, HANDS_OFF, UNCONFIGURED }

    private ByHandScenario(long seed, Site site, NoAddedOwner invariant) {
        this.seed = seed;
        this.site = site;
        this.invariant = invariant;
        chance = Chance.of(~seed);
        admin = new AdminSession(site, chance);
    }

    /** Half of the seeds work on services that the cluster has not given up: see {@link ByHandDuringWaits}. */
    static Simulation of(long seed) {
        return Chance.of(-seed).permille(500) ? duringHolds(seed) : ByHandDuringWaits.of(seed);
    }

    static Simulation duringHolds(long seed) {
        var invariant = new NoAddedOwner(Duration.ZERO);
        var administrators = new ArrayList<ByHandScenario>();
        return Simulation.of(seed, seed + " --by-hand", conf(seed, "")).with(invariant::watch).with(site -> {
            site.nodes().forEach(SimulatedNode::runsNoLockUser);
            administrators.add(new ByHandScenario(seed, site, invariant));
            administrators.getLast().awaitWell();
        }).always(invariant, new NoTwoHolders()).servicesLeftAlone()
                .eventually(_ -> administrators.getLast().unfinished(), new AtRest());
    }

    private static byte[] conf(long seed, String added) {
        return Scenario.withServices(seed, SERVICES.formatted(added))
                .replace("config_version=\"1\"", "config_version=\"" + (added.isEmpty() ? 1 : 2) + "\"")
                .getBytes(StandardCharsets.UTF_8);
    }

    private Optional<String> unfinished() {
        return unwell().or(() -> finished ? Optional.empty() : Optional.of("the administrator is still at work"));
    }

    private Optional<String> unwell() {
        return admin.unwell(RESOURCES).or(() -> Optional.of("not all instances are up")
                .filter(_ -> site.resources().nodesWith("db:pg").size() < site.nodes().size()));
    }

    private void awaitWell() {
        admin.after(A_WHILE, () -> {
            if (unwell().isPresent()) {
                awaitWell();
            } else {
                hold();
            }
        });
    }

    private void hold() {
        finished = !site.world().time().now().isBefore(END);
        if (finished) {
            return;
        }
        site.world().happened(new WorldEvent.Disturbed(List.of(), END.plus(Duration.ofMinutes(5))));
        var service = new ServiceName(chance.oneOf(List.copyOf(RESOURCES.keySet())));
        var hold = chance.oneOf(site.services().contains(service) ? List.of(Hold.DISABLE, Hold.FREEZE, Hold.HANDS_OFF)
                : List.of(Hold.UNCONFIGURED, Hold.HANDS_OFF));
        Runnable then = () -> admin.after(A_WHILE, () -> work(service, hold));
        switch (hold) {
            case DISABLE -> admin.ask(ServiceRequest.DISABLE, service, 0, then);
            case FREEZE -> admin.ask(ServiceRequest.FREEZE, service, 0, then);
            case HANDS_OFF -> {
                admin.order(new ServiceOrder.HandsOff(0));
                then.run();
            }
            case UNCONFIGURED -> then.run();
        }
    }

    private void work(ServiceName service, Hold hold) {
        invariant.paused(unit -> hold == Hold.HANDS_OFF || hold == Hold.FREEZE && unit.startsWith(service.text()));
        do {
            changeByHand(service.text());
        } while (chance.permille(300));
        if (!site.services().contains(service)) {
            site.update(ClusterConfig.read(conf(seed, ADDED)).config().orElseThrow());
        }
        if (hold != Hold.UNCONFIGURED && chance.permille(200)) {
            restartManager();
        }
        handBackOnceAllJoined(service);
    }

    private void changeByHand(String service) {
        var resources = site.resources();
        var target = chance.oneOf(site.nodes()).machine().id();
        var chosen = chance.permille(600) ? RESOURCES.get(service) : List.of(chance.oneOf(RESOURCES.get(service)));
        boolean stops = chance.permille(650);
        boolean starts = chance.permille(900);
        for (String resource : chosen) {
            if (stops) {
                admin.say("stops " + resource);
                resources.nodesWith(resource).forEach(node -> resources.stopped(node, service, resource));
            }
            if (starts) {
                boolean aside = resource.startsWith("fs:") && chance.permille(250)
                        && !resources.nodesWith(resource).contains(target);
                admin.say((aside ? "mounts elsewhere " : "starts ") + resource + " on " + target);
                resources.startedByHand(target, aside ? RunningResources.OUTSIDE : service, resource);
                if (resource.equals(ROLE)) {
                    resources.started(target, ServiceSettings.instanceName(service, target.number()), "db:pg");
                }
            }
        }
    }

    private void handBackOnceAllJoined(ServiceName service) {
        admin.after(A_WHILE, () -> {
            if (admin.managers().size() < site.nodes().size()) {
                handBackOnceAllJoined(service);
                return;
            }
            invariant.paused(_ -> false);
            handBack(service);
            if (chance.permille(400)) {
                admin.after(chance.between(Duration.ZERO, A_WHILE), this::cutPower);
            } else if (chance.permille(300)) {
                admin.after(A_WHILE.multipliedBy(2), this::restartManager);
            }
            admin.after(A_WHILE.multipliedBy(3), () -> admin.ask(chance.oneOf(List.of(ServiceRequest.RELOCATE,
                    ServiceRequest.RESTART, ServiceRequest.ENABLE)), service, someTarget(), () -> { }));
            admin.after(A_WHILE.multipliedBy(7), () -> tidy(service));
        });
    }

    private int someTarget() {
        return chance.permille(600) ? 0 : chance.oneOf(site.nodes()).machine().id().number();
    }

    private void handBack(ServiceName service) {
        admin.order(new ServiceOrder.HandsOn(0, false));
        admin.record(service).filter(one -> one.frozen() || one.is(ServiceState.DISABLED, ServiceState.STOPPED))
                .ifPresent(one -> admin.ask(one.frozen() ? ServiceRequest.UNFREEZE : ServiceRequest.ENABLE, service,
                        someTarget(), () -> { }));
    }

    /** Stops the copies that the cluster has not adopted, until all is well. */
    private void tidy(ServiceName service) {
        admin.removeCopies(service, RESOURCES.get(service.text()));
        if (unwell().isEmpty()) {
            awaitWell();
        } else {
            handBack(service);
            admin.after(A_WHILE.multipliedBy(2), () -> tidy(service));
        }
    }

    private void cutPower() {
        var machine = chance.oneOf(site.nodes()).machine();
        admin.say("cuts the power of " + machine);
        machine.powerOff();
    }

    private void restartManager() {
        var node = chance.oneOf(site.nodes());
        admin.say("restarts rgmanager on " + node.machine());
        node.stopManager(false);
        admin.after(Duration.ofSeconds(1), node::startManager);
    }
}
