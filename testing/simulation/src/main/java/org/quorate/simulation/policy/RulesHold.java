package org.quorate.simulation.policy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.invariant.Eventually;
import org.quorate.time.Chance;
import org.quorate.time.Moment;

/**
 * Each started service keeps the rules of cluster.conf, and each stopped one has a reason. This reads the file, the
 * records and what the scenario has done, and asks none of rgmanager's placement code.
 *
 * <p>Faults leave it open which checks, bans and stops are in force. The steps after the faults settle that.
 */
public final class RulesHold implements Eventually {
    private static final Duration OFF = Duration.ofSeconds(8);

    private ServiceHistory history;
    /** The stops by an order or after a failure have all ended at this moment. */
    private Moment since = Moment.START;
    /** By node, whether its check passes; empty while that is not known. */
    private final SortedMap<String, Boolean> checks = new TreeMap<>();
    /** The node from which each service is banned; known together with {@link #checks}. */
    private final SortedMap<String, String> bans = new TreeMap<>();
    /** The services that may have any ban. */
    private final SortedSet<String> perhapsBanned = new TreeSet<>();

    /** Takes notes from now on. */
    public void watch(Site site) {
        history = new ServiceHistory(site.world());
    }

    /** An order about the bans of a service is given, and may be lost. */
    public void mayBan(ServiceName service) {
        perhapsBanned.add(service.text());
    }

    /** Unlocks starts and lifts all bans. A node restarts, which ends the stops that last until a change. */
    public void endOrders(Site site) {
        var manager = site.nodes().getFirst().rgmanager().orElseThrow();
        manager.ask(new RgRequest.SetLock(false), _ -> { });
        site.services().forEach(service -> manager.order(new ServiceOrder.LiftBan(service, 0)));
        perhapsBanned.clear();
        since = site.world().time().now();
        site.world().time().after(Duration.ofSeconds(3), () -> site.nodes().getLast().shutDown(OFF));
    }

    /** Gives a check a result on each node, and bans some services from the nodes that run them. */
    public void checkAndBan(Site site, String check, Chance chance) {
        var present = ServiceSnapshot.of(site).present().orElseThrow();
        for (var node : site.nodes()) {
            boolean passes = chance.permille(600);
            checks.put(node.machine().name().name(), passes);
            node.rgmanager().orElseThrow().checked(check, passes);
        }
        for (var record : present.records().values()) {
            if (record.is(ServiceState.STARTED) && chance.permille(300)) {
                bans.put(record.name().text(), present.nameOf(record.owner()));
                site.nodes().getFirst().rgmanager().orElseThrow()
                        .order(new ServiceOrder.Ban(record.name(), record.owner(), 0));
            }
        }
        site.world().trace().say("simulation", "checks " + checks + ", bans " + bans);
    }

    @Override
    public Optional<String> missing(Site site) {
        var looked = ServiceSnapshot.of(site);
        return looked.present().isEmpty() ? Optional.of(looked.otherwise()) : looked.present()
                .filter(present -> !present.locked()).flatMap(present -> present.records().values().stream()
                        .filter(record -> !record.frozen() && present.layout().has(record.name().text()))
                        .flatMap(record -> wrong(present, record).map(why -> record.name() + " " + why).stream())
                        .findFirst());
    }

    private Optional<String> wrong(ServiceSnapshot present, ServiceRecord record) {
        String service = record.name().text();
        if (record.is(ServiceState.STARTED)) {
            String node = present.nameOf(record.owner());
            return forbidden(present, service, node).or(() -> tolerated(present, service, node))
                    .map(why -> "runs on " + node + " " + why);
        }
        return record.is(ServiceState.STOPPED) ? stopped(present, service) : Optional.empty();
    }

    /** The rules for which a service is stopped if it has no other node. */
    private Optional<String> forbidden(ServiceSnapshot present, String service, String node) {
        if (!isOpen(present.layout(), service, node)) {
            return Optional.of("against its domain, maintenance or a ban");
        }
        if (present.layout().attribute(service, "depend_mode", "hard").equals("soft")) {
            return Optional.empty();
        }
        return Optional.of("without a service that it depends on or is with")
                .filter(_ -> !hasCompany(present, service, node));
    }

    /** The rules that a service may come to break while it runs, and that only move it. */
    private Optional<String> tolerated(ServiceSnapshot present, String service, String node) {
        var layout = present.layout();
        var others = present.besides(service, node);
        // A VM takes its room only when its migration has ended, so a start can overtake it.
        var started = others.stream().filter(other -> !other.startsWith("vm:")).toList();
        if (!service.startsWith("vm:") && present.site().versions().stream().map(one -> new Layout(one.root()))
                .filter(one -> one.has(service) && started.stream().allMatch(one::has))
                .noneMatch(one -> fits(one, service, node, started))) {
            return Optional.of("beside " + started + ", which no version of cluster.conf has allowed");
        }
        var free = present.nodes().stream()
                .filter(one -> !one.equals(node) && admits(present, service, one, _ -> false)).toList();
        if (!free.isEmpty() && !layout.list(service, "require").isEmpty() && !checks.getOrDefault(node, true)) {
            return Optional.of("whose check fails, although " + free + " could take it");
        }
        // It could not come back, so it does not leave for a node on which it or a follower may fail.
        return free.stream().filter(one -> !fits(layout, service, node, others) && !layout.hasFollowers(service)
                        && !history.lastStartFailed(present.idOf(one), service)).findFirst()
                .map(one -> "without room beside " + others + ", although " + one + " could take it");
    }

    private Optional<String> stopped(ServiceSnapshot present, String service) {
        var layout = present.layout();
        int importance = layout.importance(service);
        // A more important service keeps its room while it is held up.
        if (isHeldUp(present, service) || present.records().keySet().stream().anyMatch(other ->
                present.record(other).is(ServiceState.STOPPED) && layout.importance(other) > importance
                        && isHeldUp(present, other))) {
            return Optional.empty();
        }
        return present.nodes().stream().filter(node -> admits(present, service, node, other ->
                        present.isStarted(other) && !present.record(other).frozen()
                                && layout.importance(other) < importance)).findFirst()
                .map(node -> "is stopped, although " + node + " could take it");
    }

    /** Whether an order or a failure may keep a service stopped. */
    private boolean isHeldUp(ServiceSnapshot present, String service) {
        return history.touched(since, service) || present.site().nodes().stream()
                .anyMatch(node -> present.site().resources().services(node.machine().id()).contains(service));
    }

    /** Whether a service could certainly start on a node, once some others have given way. */
    private boolean admits(ServiceSnapshot present, String service, String node, Predicate<String> givesWay) {
        var layout = present.layout();
        var id = present.idOf(node);
        // A service that has failed, or was removed while it ran, is still there.
        var others = Stream.concat(present.site().resources().services(id).stream(), present.records().keySet().stream()
                        .filter(other -> present.record(other).holder() == id.number())).distinct()
                .filter(other -> !other.equals(service) && !givesWay.test(other)).toList();
        return isOpen(layout, service, node) && !perhapsBanned.contains(service) && hasCompany(present, service, node)
                && (layout.list(service, "require").isEmpty() || checks.getOrDefault(node, false))
                && fits(layout, service, node, others);
    }

    private boolean isOpen(Layout layout, String service, String node) {
        return layout.domain(service).allows(node) && !layout.isMaintained(node) && !node.equals(bans.get(service));
    }

    private static boolean hasCompany(ServiceSnapshot present, String service, String node) {
        return present.layout().dependencies(service).stream().allMatch(present::isStarted)
                && present.besides(service, node).containsAll(present.layout().list(service, "with"));
    }

    private static boolean fits(Layout layout, String service, String node, List<String> others) {
        return others.stream().noneMatch(other -> layout.keepsApart(service, other)) && (layout.needs(service) == 0
                || layout.needs(service) + others.stream().mapToInt(layout::needs).sum() <= layout.capacity(node));
    }
}
