package org.quorate.simulation;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.api.rgmanager.RgRequest;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceOrder;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.api.rgmanager.ServiceRequest;
import org.quorate.api.rgmanager.ServiceState;
import org.quorate.config.ClusterConfig;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.simulation.daemon.Rgmanager;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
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
    }

    static Simulation of(long seed) {
        var invariant = new NoAddedOwner();
        var administrators = new ArrayList<ByHandScenario>();
        return Simulation.of(seed, seed + " --by-hand", conf(seed, "")).with(invariant::watch).with(site -> {
            site.nodes().forEach(SimulatedNode::runsNoLockUser);
            administrators.add(new ByHandScenario(seed, site, invariant));
            administrators.getLast().awaitWell();
        }).always(invariant, new NoTwoHolders()).servicesLeftAlone()
                .eventually(_ -> administrators.getLast().unfinished(), new AtRest());
    }

    private static byte[] conf(long seed, String added) {
        String conf = Simulation.text(Scenario.fixture(seed)).replaceFirst("(?s)<rm .*</rm>", SERVICES.formatted(added))
                .replace("config_version=\"1\"", "config_version=\"" + (added.isEmpty() ? 1 : 2) + "\"");
        return (seed / 4 % 2 == 0 ? conf : Scenario.centrally(conf)).getBytes(StandardCharsets.UTF_8);
    }

    private Optional<String> unfinished() {
        return unwell().or(() -> finished ? Optional.empty() : Optional.of("the administrator is still at work"));
    }

    private Optional<String> unwell() {
        if (managers().size() < site.nodes().size() || site.resources().nodesWith("db:pg").size() < site.nodes().size()
                || managers().stream().anyMatch(manager -> !manager.unsettled().isEmpty()
                        || manager.records().orElseThrow().stream()
                                .anyMatch(record -> record.frozen() || !record.is(ServiceState.STARTED)))) {
            return Optional.of("not all nodes, instances and services are up");
        }
        return site.services().stream().flatMap(service -> RESOURCES.getOrDefault(service.text(), List.of()).stream())
                .filter(resource -> site.resources().nodesWith(resource).size() != 1).findFirst()
                .map(resource -> resource + " runs on " + site.resources().nodesWith(resource));
    }

    private List<Rgmanager> managers() {
        return site.nodes().stream().flatMap(node -> node.rgmanager().stream())
                .filter(manager -> manager.records().isPresent()).toList();
    }

    private void after(Duration time, Runnable then) {
        site.world().time().after(time, then);
    }

    private void awaitWell() {
        after(A_WHILE, () -> {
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
        Runnable then = () -> after(A_WHILE, () -> work(service, hold));
        switch (hold) {
            case DISABLE -> ask(ServiceRequest.DISABLE, service, 0, then);
            case FREEZE -> ask(ServiceRequest.FREEZE, service, 0, then);
            case HANDS_OFF -> {
                order(new ServiceOrder.HandsOff(0));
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
                say("stops " + resource);
                resources.nodesWith(resource).forEach(node -> resources.stopped(node, service, resource));
            }
            if (starts) {
                boolean aside = resource.startsWith("fs:") && chance.permille(250)
                        && !resources.nodesWith(resource).contains(target);
                say((aside ? "mounts elsewhere " : "starts ") + resource + " on " + target);
                resources.startedByHand(target, aside ? RunningResources.OUTSIDE : service, resource);
                if (resource.equals(ROLE)) {
                    resources.started(target, ServiceSettings.instanceName(service, target.number()), "db:pg");
                }
            }
        }
    }

    private void handBackOnceAllJoined(ServiceName service) {
        after(A_WHILE, () -> {
            if (managers().size() < site.nodes().size()) {
                handBackOnceAllJoined(service);
                return;
            }
            invariant.paused(_ -> false);
            handBack(service);
            if (chance.permille(400)) {
                after(chance.between(Duration.ZERO, A_WHILE), this::cutPower);
            } else if (chance.permille(300)) {
                after(A_WHILE.multipliedBy(2), this::restartManager);
            }
            after(A_WHILE.multipliedBy(3), () -> ask(chance.oneOf(List.of(ServiceRequest.RELOCATE,
                    ServiceRequest.RESTART, ServiceRequest.ENABLE)), service, someTarget(), () -> { }));
            after(A_WHILE.multipliedBy(7), () -> tidy(service));
        });
    }

    private int someTarget() {
        return chance.permille(600) ? 0 : chance.oneOf(site.nodes()).machine().id().number();
    }

    private void handBack(ServiceName service) {
        order(new ServiceOrder.HandsOn(0, false));
        record(service).filter(record -> record.frozen() || record.is(ServiceState.DISABLED, ServiceState.STOPPED))
                .ifPresent(record -> ask(record.frozen() ? ServiceRequest.UNFREEZE : ServiceRequest.ENABLE, service,
                        someTarget(), () -> { }));
    }

    /** Stops the copies that the cluster has not adopted, until all is well. */
    private void tidy(ServiceName service) {
        var resources = site.resources();
        record(service).ifPresent(record -> RESOURCES.get(service.text()).forEach(resource ->
                resources.nodesWith(resource).forEach(node -> {
                    resources.stopped(node, RunningResources.OUTSIDE, resource);
                    if (node.number() != record.holder()) {
                        say("removes " + resource + " from " + node);
                        resources.stopped(node, service.text(), resource);
                    }
                })));
        if (unwell().isEmpty()) {
            awaitWell();
        } else {
            handBack(service);
            after(A_WHILE.multipliedBy(2), () -> tidy(service));
        }
    }

    private Optional<ServiceRecord> record(ServiceName service) {
        return managers().stream().limit(1).flatMap(manager -> manager.records().orElseThrow().stream())
                .filter(record -> record.name().equals(service)).findFirst();
    }

    private void cutPower() {
        var machine = chance.oneOf(site.nodes()).machine();
        say("cuts the power of " + machine);
        machine.powerOff();
    }

    private void restartManager() {
        var node = chance.oneOf(site.nodes());
        say("restarts rgmanager on " + node.machine());
        node.stopManager(false);
        after(Duration.ofSeconds(1), node::startManager);
    }

    private void ask(ServiceRequest request, ServiceName service, int target, Runnable then) {
        if (!managers().isEmpty()) {
            say(request.words() + " " + service + " to " + target);
            chance.oneOf(managers()).ask(new RgRequest.Act(request, service, target, false), _ -> then.run());
        }
    }

    private void order(ServiceOrder order) {
        if (!managers().isEmpty()) {
            say(order.toString());
            chance.oneOf(managers()).order(order);
        }
    }

    private void say(String line) {
        site.world().trace().say("by hand", line);
    }
}
