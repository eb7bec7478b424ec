package org.quorate.rgmanager.core.change;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.ServiceChange;
import org.quorate.api.rgmanager.ServiceChange.Kind;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.api.rgmanager.ServiceState;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;

/** Adds to a preview the services that are interrupted because something that they need is. */
final class DependentsPreview {
    private final ServiceConfiguration now;
    private final Function<ServiceName, ServiceRecord> records;
    private final Function<ServiceName, InstancePreview> instances;
    /** The change of each service; an entry is replaced at most once. */
    private final Map<ServiceName, ServiceChange> changes = new LinkedHashMap<>();
    /** The services, primaries and instances that stop, be it for a moment; only grows. */
    private final SortedSet<ServiceName> interrupted = new TreeSet<>();
    /** Those of {@link #interrupted} whose dependents have not been looked at. */
    private final Deque<ServiceName> open = new ArrayDeque<>();

    private DependentsPreview(ServiceConfiguration now, Function<ServiceName, ServiceRecord> records,
            Function<ServiceName, InstancePreview> instances) {
        this.now = now;
        this.records = records;
        this.instances = instances;
    }

    static List<ServiceChange> of(List<ServiceChange> direct, ServiceConfiguration now,
            Function<ServiceName, ServiceRecord> records, Function<ServiceName, InstancePreview> instances) {
        var preview = new DependentsPreview(now, records, instances);
        direct.forEach(preview::add);
        while (!preview.open.isEmpty()) {
            preview.spread(preview.open.remove());
        }
        return List.copyOf(preview.changes.values());
    }

    private void add(ServiceChange change) {
        var service = change.service();
        changes.put(service, change);
        var own = instances.apply(service);
        own.interrupted().forEach(node -> interrupt(ReplicatedServices.instance(service, node)));
        if (isWhole(change) || staysDown(change) || own.interruptsAll()
                || now.replicated().hasPrimary(service) && own.interrupted().contains(records.apply(service).owner())) {
            interrupt(service);
        }
    }

    private static boolean isWhole(ServiceChange change) {
        return change.interrupts() && change.kind() != Kind.CHANGED;
    }

    /** Only a dependency that the change adds can have a running dependent then. */
    private boolean staysDown(ServiceChange change) {
        var record = records.apply(change.service());
        return change.owner() == 0 && (record.is(ServiceState.DISABLED, ServiceState.FAILED) || record.lastOwner() != 0
                || !now.policy(change.service()).autostart());
    }

    private void interrupt(ServiceName unit) {
        if (interrupted.add(unit)) {
            open.add(unit);
        }
    }

    private void spread(ServiceName unit) {
        var leader = now.replicated().serviceOf(unit);
        int node = now.replicated().unit(unit).map(ReplicatedServices.Unit::node).orElse(0);
        var needing = now.relations().affectedBy(leader).filter(other -> node == 0
                ? now.relations().instancesNeededBy(other).anyMatch(leader::equals)
                : now.relations().besideInstancesOf(other).contains(leader) && records.apply(other).owner() == node);
        var cause = changes.get(leader);
        boolean forGood = cause.kind() == Kind.STOPPED || cause.kind() == Kind.REMOVED || staysDown(cause);
        Stream.concat(now.dependents(unit).stream(), needing).filter(this::followsItsDependency).forEach(other -> {
            interrupt(other);
            changes.compute(now.replicated().serviceOf(other), (service, change) -> isWhole(change) ? change
                    : new ServiceChange(service, forGood ? Kind.STOPPED : Kind.RESTARTED, change.owner(), "it needs "
                            + (node == 0 ? leader : "the instance of " + leader + " on " + now.nameOf(node))
                            + (forGood ? ", which will not run" : ", which is interrupted"), change.resources()));
        });
    }

    private boolean followsItsDependency(ServiceName unit) {
        var record = records.apply(unit);
        return record.owner() != 0 && !record.frozen() && !now.policy(unit).dependsSoftly();
    }
}
