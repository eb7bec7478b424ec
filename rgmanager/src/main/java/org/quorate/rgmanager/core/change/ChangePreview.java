package org.quorate.rgmanager.core.change;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.ResourceChange;
import org.quorate.api.rgmanager.ResourceChange.Deed;
import org.quorate.api.rgmanager.ServiceChange;
import org.quorate.api.rgmanager.ServiceChange.Kind;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.api.rgmanager.ServiceState;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.walk.Operation;
import org.quorate.rgmanager.core.walk.WalkStep.RunAgent;

/** Goes through a change of configuration on copies, and tells what it would do to each service. */
public final class ChangePreview {
    private final ServiceConfiguration old;
    private final ServiceConfiguration now;
    private final Function<ServiceName, ServiceRecord> records;
    private final ServiceDelta delta;
    private final ChangeCauses causes;
    /** The stop calls of each old service; complete before any start is computed. */
    private final Map<ServiceName, List<RunAgent>> stopped = new LinkedHashMap<>();

    private ChangePreview(ServiceConfiguration old, ServiceConfiguration now,
            Function<ServiceName, ServiceRecord> records) {
        this.old = old;
        this.now = now;
        this.records = records;
        delta = new ServiceDelta(old, now);
        causes = new ChangeCauses(old.resources(), now.resources());
    }

    /**
     * What a change would do.
     *
     * @param running the configuration in use; it is not touched
     * @param next    another one; neither is it
     * @param records what is known of each service
     * @param self    node id of this member: of what runs here it is known which parts are out of service
     * @return all services in the order of the running configuration, then those that are new
     */
    public static List<ServiceChange> of(ServiceConfiguration running, ServiceConfiguration next,
            Function<ServiceName, ServiceRecord> records, int self) {
        var copy = running.again();
        for (var service : copy.services()) {
            var root = copy.root(service).orElseThrow();
            if (records.apply(service).owner() == self) {
                root.likewise(running.root(service).orElseThrow());
            } else if (records.apply(service).owner() != 0) {
                copy.resources().tree().adopt(root);
            }
        }
        return new ChangePreview(copy, next.again(), records).tell();
    }

    /** What a change would do to a cluster that runs all services of the old configuration. */
    public static List<ServiceChange> ifAllRan(ServiceConfiguration old, ServiceConfiguration now) {
        int elsewhere = 1;
        return of(old, now, service -> old.has(service)
                ? ServiceRecord.unwritten(service).ownedBy(elsewhere).in(ServiceState.STARTED, 0)
                : ServiceRecord.unwritten(service), 0);
    }

    /** All that is stopped is stopped before anything is started, as in the change itself. */
    private List<ServiceChange> tell() {
        old.services().forEach(s -> stopped.put(s, stopped(s)));
        delta.carryOver();
        var all = new LinkedHashSet<>(old.declared());
        all.addAll(now.declared());
        return DependentsPreview.of(all.stream().map(this::change).map(this::withInstances).toList(), now, records,
                this::instances);
    }

    private InstancePreview instances(ServiceName service) {
        return new InstancePreview(old, now, records, service);
    }

    /** A service runs while any of its instances does. */
    private ServiceChange withInstances(ServiceChange change) {
        var service = change.service();
        var instances = instances(service);
        if (instances.running().isEmpty()) {
            return change;
        }
        int owner = change.owner() == 0 ? instances.running().getFirst() : change.owner();
        if (isFrozen(service) || instances.change() == InstanceChange.REPLACE) {
            return new ServiceChange(service, change.kind(), owner, change.why(), change.resources());
        }
        var instance = ReplicatedServices.instance(service, instances.running().getFirst());
        var all = Stream.of(change.resources(), instances.stops(), resourceChanges(calls(instance)).stream()
                .filter(one -> !one.resource().equals(instance.text())).toList()).flatMap(List::stream).toList();
        var why = Stream.concat(Stream.of(change.why()).filter(_ -> change.kind() == Kind.RESTARTED),
                instances.words().stream());
        return new ServiceChange(service, change.kind() == Kind.RESTARTED ? Kind.RESTARTED : kind(all), owner,
                why.collect(Collectors.joining("; ")), all);
    }

    private boolean runs(ServiceName service) {
        return records.apply(service).owner() != 0;
    }

    /** A frozen service is left alone, whatever is written of it. */
    private boolean isFrozen(ServiceName service) {
        return records.apply(service).frozen();
    }

    private List<RunAgent> stopped(ServiceName service) {
        var root = old.root(service).orElseThrow();
        if (!runs(service) || isFrozen(service)) {
            return List.of();
        }
        return switch (delta.rolls(service) ? Delta.Down.DISABLE : delta.down(service)) {
            case LEAVE -> List.of();
            case DISABLE -> PlannedCalls.walk(old.resources().tree(), Operation.STOP, root);
            case CONDITIONAL_STOP -> PlannedCalls.walk(old.resources().tree(), Operation.CONDITIONAL_STOP, root);
        };
    }

    /** Which agents are called for a service. */
    PlannedCalls calls(ServiceName service) {
        var stops = stopped.getOrDefault(service, List.of());
        if (!now.has(service) || isFrozen(service)) {
            return new PlannedCalls(stops, List.of(), List.of());
        }
        var root = now.root(service).orElseThrow();
        var tree = now.resources().tree();
        if (delta.rolls(service)) {
            return new PlannedCalls(stops, List.of(), PlannedCalls.walk(tree, Operation.START, root));
        }
        return switch (delta.up(service)) {
            case INITIALIZE -> {
                var cleaned = PlannedCalls.walk(tree, Operation.STOP, root);
                yield new PlannedCalls(stops, cleaned, comesUp(service) ? PlannedCalls.walk(tree, Operation.START, root)
                        : List.of());
            }
            case LEAVE -> new PlannedCalls(stops, List.of(), comesUp(service)
                    ? PlannedCalls.walk(tree, Operation.START, root) : List.of());
            case CONDITIONAL_START -> new PlannedCalls(stops, List.of(), runs(service)
                    ? PlannedCalls.walk(tree, Operation.CONDITIONAL_START, root) : List.of());
        };
    }

    /** Whether a service that is new or replaced is started in the end, if there is a member for it. */
    private boolean comesUp(ServiceName service) {
        var record = records.apply(service);
        boolean wanted = now.policy(service).autostart() || runs(service)
                || record.is(ServiceState.STOPPED) && record.transition() != 0;
        return wanted && !record.is(ServiceState.FAILED, ServiceState.DISABLED);
    }

    private ServiceChange change(ServiceName service) {
        var record = records.apply(service);
        if (isFrozen(service)) {
            boolean forgotten = runs(service) && !now.has(service);
            return new ServiceChange(service, forgotten ? Kind.ABANDONED : Kind.UNTOUCHED, record.owner(),
                    "it is frozen", List.of());
        }
        if (!now.has(service)) {
            boolean leave = delta.down(service) == Delta.Down.LEAVE;
            return new ServiceChange(service, leave ? Kind.ABANDONED : Kind.REMOVED, record.owner(),
                    "it is not in the new configuration", resourceChanges(calls(service)));
        }
        var calls = calls(service);
        var resourceChanges = resourceChanges(calls);
        var root = now.root(service).orElseThrow();
        if (!old.has(service)) {
            return new ServiceChange(service, Kind.ADDED, record.owner(), afterwards(service), resourceChanges);
        }
        if (delta.down(service) == Delta.Down.DISABLE) {
            String why = instances(service).change() == InstanceChange.REPLACE ? "its instances change, on all nodes"
                    : causes.whyStopped(old.root(service).orElseThrow().path());
            return new ServiceChange(service, comesUp(service) ? Kind.RESTARTED : Kind.STOPPED, record.owner(),
                    why + "; " + afterwards(service), resourceChanges);
        }
        if (now.maintained().contains(record.owner()) && !old.maintained().contains(record.owner())) {
            return new ServiceChange(service, Kind.RESTARTED, record.owner(), now.nameOf(record.owner())
                    + " goes into maintenance, so it moves to another member if one can run it", resourceChanges);
        }
        if (runs(service) && !now.allows(service, record.owner())) {
            return new ServiceChange(service, Kind.RESTARTED, record.owner(), "its failover domain excludes "
                    + now.nameOf(record.owner()) + ", so it moves to another member if one can run it",
                    resourceChanges);
        }
        var policy = policyChange(service).filter(one -> calls.started().stream()
                .noneMatch(call -> call.node().equals(one.resource())));
        var all = Stream.concat(policy.stream(), resourceChanges.stream()).toList();
        if (runs(service) || !instances(service).running().isEmpty()) {
            return new ServiceChange(service, kind(all), record.owner(), "", all);
        }
        return new ServiceChange(service, Kind.UNTOUCHED, 0,
                policy.isPresent() || causes.touch(root) ? nextStart(record) : "", resourceChanges);
    }

    /** The new values of a service's own attributes that only rgmanager reads. No agent is called for them. */
    private Optional<ResourceChange> policyChange(ServiceName service) {
        return Optional.of(Difference.between(old.root(service).orElseThrow().resource(),
                        now.root(service).orElseThrow().resource()).stream().map(Difference::line)
                        .collect(Collectors.joining(", "))).filter(lines -> !lines.isEmpty())
                .map(lines -> new ResourceChange(service.text(), Deed.RECONFIGURE, lines));
    }

    /** Who removes the cause of a failure expects it to start by itself. */
    private static String nextStart(ServiceRecord record) {
        boolean leftStopped = record.is(ServiceState.STOPPED) && record.transition() != 0;
        return "its next start uses the new definition"
                + (leftStopped ? "; clusvcadm -e " + record.name() + " starts it" : "");
    }

    private String afterwards(ServiceName service) {
        var record = records.apply(service);
        if (record.is(ServiceState.FAILED, ServiceState.DISABLED)) {
            return "it stays " + record.state().text();
        }
        return comesUp(service) ? "it starts where its policy allows" : "its autostart is off";
    }

    private static Kind kind(List<ResourceChange> resourceChanges) {
        if (resourceChanges.isEmpty()) {
            return Kind.UNTOUCHED;
        }
        return resourceChanges.stream().allMatch(d -> d.deed() == Deed.RECONFIGURE) ? Kind.RECONFIGURED : Kind.CHANGED;
    }

    /** What comes of an agent's calls for each use of a resource, in the order of the first of them. */
    private List<ResourceChange> resourceChanges(PlannedCalls calls) {
        Set<String> stops = paths(calls.stopped());
        Set<String> starts = paths(calls.started());
        var resourceChanges = new ArrayList<ResourceChange>();
        stops.forEach(path ->
                resourceChanges.add(new ResourceChange(path, starts.contains(path) ? Deed.RESTART : Deed.STOP,
                causes.whyStopped(path).isEmpty() ? "it is part of what stops" : causes.whyStopped(path))));
        for (var call : calls.started()) {
            if (!stops.contains(call.node())) {
                resourceChanges.add(new ResourceChange(call.node(), call.operation().matches("start|promote")
                        ? Deed.START : Deed.RECONFIGURE, causes.whyStarted(call.node())));
            }
        }
        return resourceChanges;
    }

    private static Set<String> paths(List<RunAgent> calls) {
        return calls.stream().map(RunAgent::node).collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
