package org.quorate.rgmanager.core.central;

import static org.quorate.protocol.rgmanager.ServiceRequest.MIGRATE;
import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERING;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.util.List;
import java.util.function.IntFunction;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.rgmanager.core.policy.StartRule;

/** Brings a service to the best of some members, wherever it is now. */
final class Placing {
    private final MasterView cluster;
    private final ServiceOperations orders;

    Placing(MasterView cluster, ServiceOperations orders) {
        this.cluster = cluster;
        this.orders = orders;
    }

    /**
     * Moves a service to the first of these members, or starts it on the first that takes it.
     *
     * @param byUser whether somebody asked for it: then it is started though it is disabled
     * @param then   given the node id of its owner, or a code why it is not started or not moved
     */
    EventStep moveOrStart(ServiceName service, List<Integer> nodes, boolean byUser, IntFunction<EventStep> then) {
        var record = cluster.record(service);
        int owner = cluster.ownerOf(service);
        boolean runs = owner != 0 && cluster.isOnline(owner);
        if (runs && !cluster.mayBeGiven(owner)) {
            // Its manager ends, and stops it first.
            return then.apply(ServiceResult.TRY_AGAIN.code());
        }
        var rule = new StartRule(cluster, service);
        if (!rule.dependencyMet()) {
            if (runs && cluster.dependsSoftly(service)) {
                return byUser || !cluster.policy(service).migratable() ? then.apply(ScriptCodes.ERR_RUNNING)
                        : go(service, nodes, owner, false, then);
            }
            // A running service waits for a dependency whose fate is open.
            return runs && cluster.ownerOf(rule.decisiveDependency().orElseThrow()) != 0
                    ? then.apply(ScriptCodes.ERR_DEPEND)
                    : stopped(service, owner, _ -> then.apply(ScriptCodes.ERR_DEPEND));
        }
        if (owner != 0 && !runs) {
            return cluster.presence(owner) == Presence.GONE
                    ? orders.stop(service, false, code -> code == ScriptCodes.SUCCESS
                            ? go(service, nodes, 0, byUser, then) : then.apply(code))
                    // It may run there still.
                    : then.apply(ServiceResult.FENCING.code());
        }
        if (nodes.isEmpty()) {
            return stopped(service, owner, _ -> then.apply(ScriptCodes.ERR_DOMAIN));
        }
        if (record.is(DISABLED) && !byUser || record.is(FAILED) || record.frozen()
                || cluster.targets().isNotAutomatic(service) && !byUser) {
            return then.apply(ScriptCodes.FAIL);
        }
        // It may be that no member takes what is to recover.
        return go(service, nodes, owner, byUser, code -> code < 0 && cluster.record(service).is(RECOVERING)
                ? stopped(service, 0, _ -> then.apply(code)) : then.apply(code));
    }

    private EventStep stopped(ServiceName service, int owner, IntFunction<EventStep> then) {
        // What is recovering has no owner either, and nobody else would ever write that it does not recover.
        return owner == 0 && !cluster.record(service).is(RECOVERING) ? then.apply(ScriptCodes.SUCCESS)
                : orders.stop(service, false, then);
    }

    private EventStep go(ServiceName service, List<Integer> nodes, int owner, boolean byUser,
            IntFunction<EventStep> then) {
        if (nodes.isEmpty()) {
            return then.apply(ScriptCodes.ERR_DOMAIN);
        }
        if (owner == nodes.getFirst()) {
            return then.apply(ScriptCodes.ERR_RUNNING);
        }
        if (owner == 0) {
            return start(service, nodes, then);
        }
        if (cluster.policy(service).migratable() && cluster.record(service).is(STARTED) && !byUser) {
            int target = nodes.getFirst();
            return orders.byOwner(MIGRATE, service, target,
                    code -> code != ScriptCodes.SUCCESS && !cluster.allowed(service).contains(owner)
                            && cluster.ownerOf(service) == owner ? stopAndStart(service, nodes, then)
                            : then.apply(code == ScriptCodes.SUCCESS ? target : code));
        }
        return stopAndStart(service, nodes, then);
    }

    EventStep stopAndStart(ServiceName service, List<Integer> nodes, IntFunction<EventStep> then) {
        return orders.handOver(service, nodes,
                code -> code == ScriptCodes.SUCCESS ? start(service, nodes, then) : then.apply(code));
    }

    /** Starts it; an exclusive one where nothing runs, or in place of one that insists less. */
    private EventStep start(ServiceName service, List<Integer> nodes, IntFunction<EventStep> then) {
        if (!cluster.policy(service).exclusive()) {
            return orders.start(service, nodes, then);
        }
        var empty = nodes.stream().filter(n -> cluster.writtenLoad(n) == 0).toList();
        return orders.start(service, empty, code -> code == ScriptCodes.FAIL || code == ScriptCodes.ERR_DEPEND
                || code == ServiceResult.EXCLUSIVE.code() ? displace(service, nodes, then) : then.apply(code));
    }

    private EventStep displace(ServiceName service, List<Integer> nodes, IntFunction<EventStep> then) {
        var room = cluster.targets().rooms(service).toFree(service, nodes)
                .filter(one -> one.toStop(cluster).size() == 1 && one.occupants().size() == 1);
        return room.map(one -> orders.interrupt(one.occupants().getFirst(), code -> code == ScriptCodes.SUCCESS
                        ? orders.start(service, List.of(one.node()), then) : then.apply(ScriptCodes.ERR_DOMAIN)))
                .orElseGet(() -> then.apply(ScriptCodes.ERR_DOMAIN));
    }
}
