package org.quorate.rgmanager.core.central;

import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;
import static org.quorate.protocol.rgmanager.ServiceState.UNINITIALIZED;

import java.util.List;
import java.util.function.IntFunction;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;

/** The operations that the event master can request of any member. */
final class ServiceOperations {
    /** How often an order is repeated because the service has moved meanwhile. */
    private static final int FORWARDS = 4;

    private final MasterView cluster;

    ServiceOperations(MasterView cluster) {
        this.cluster = cluster;
    }

    /**
     * Starts a service on the first of these members that takes it.
     *
     * @param then given the node id of its owner, or why nobody took it
     */
    EventStep start(ServiceName service, List<Integer> nodes, IntFunction<EventStep> then) {
        if (!cluster.has(service)) {
            return then.apply(ServiceResult.NO_SERVICE.code());
        }
        if (cluster.record(service).is(FAILED, UNINITIALIZED)) {
            return then.apply(ScriptCodes.ERR_INVALID);
        }
        return new EventRound(cluster, service, then).among(nodes);
    }

    /**
     * Stops a service where it runs. If its owner is off, this is only written.
     *
     * @param then given 0, or why it is not stopped
     */
    EventStep stop(ServiceName service, boolean disable, IntFunction<EventStep> then) {
        return cluster.has(service) ? stop(service, disable, 0, FORWARDS, then)
                : then.apply(ServiceResult.NO_SERVICE.code());
    }

    /** Stops a service, which then stays stopped until something changes in the cluster. */
    EventStep halt(ServiceName service, IntFunction<EventStep> then) {
        return stop(service, false, code -> {
            if (code == ScriptCodes.SUCCESS && cluster.isStartDue(service)) {
                cluster.halt(service);
            }
            return then.apply(code);
        });
    }

    /**
     * Stops a service in order to start it, or another one, again. A healthy one keeps running while there are
     * victims, because its locks may stay frozen until they are fenced.
     */
    EventStep interrupt(ServiceName service, IntFunction<EventStep> then) {
        return handOver(service, List.of(), then);
    }

    /** Interrupts a service that is to start on the first of these members that takes it. */
    EventStep handOver(ServiceName service, List<Integer> nodes, IntFunction<EventStep> then) {
        if (cluster.mustKeepRunning(service)) {
            return then.apply(ServiceResult.FENCING.code());
        }
        return cluster.has(service) ? stop(service, false, nodes.isEmpty() ? 0 : nodes.getFirst(), FORWARDS, then)
                : then.apply(ServiceResult.NO_SERVICE.code());
    }

    private EventStep stop(ServiceName service, boolean disable, int successor, int timesLeft,
            IntFunction<EventStep> then) {
        var record = cluster.record(service);
        if (record.frozen()) {
            return then.apply(ServiceResult.FROZEN.code());
        }
        boolean runs = cluster.isOnline(record.owner());
        var stop = disable ? ServiceRequest.DISABLE : runs ? ServiceRequest.STOP_USER : ServiceRequest.STOP;
        return new EventStep.Order(whoStops(record), stop, service, successor, answer -> {
            boolean moved = answer.result() == ServiceResult.NOT_HERE || answer.result() == ServiceResult.NO_NODE;
            // If the owner is off, a disable only records that the service is stopped, and must be repeated.
            boolean half = disable && answer.result() == ServiceResult.SUCCESS && cluster.record(service).is(STOPPED);
            if (timesLeft > 0 && (moved || half)) {
                return stop(service, disable, successor, timesLeft - 1, then);
            }
            boolean done = answer.result() == ServiceResult.WARNING && !cluster.record(service).is(FAILED);
            return then.apply(done ? ScriptCodes.SUCCESS : answer.result().code());
        });
    }

    private int whoStops(ServiceRecord record) {
        return cluster.isOnline(record.holder()) ? record.holder() : cluster.self();
    }

    /** Sends a request to the owner of a service: migrate, freeze, unfreeze, convalesce. */
    EventStep byOwner(ServiceRequest request, ServiceName service, int target, IntFunction<EventStep> then) {
        return cluster.has(service) ? byOwner(request, service, target, FORWARDS, then)
                : then.apply(ServiceResult.NO_SERVICE.code());
    }

    private EventStep byOwner(ServiceRequest request, ServiceName service, int target, int timesLeft,
            IntFunction<EventStep> then) {
        int owner = cluster.record(service).owner();
        return new EventStep.Order(cluster.isOnline(owner) ? owner : cluster.self(), request, service, target,
                answer -> {
            boolean moved = answer.result() == ServiceResult.NOT_HERE || answer.result() == ServiceResult.NO_NODE
                    && owner != cluster.record(service).owner();
            return moved && timesLeft > 0 ? byOwner(request, service, target, timesLeft - 1, then)
                    : then.apply(answer.result().code());
        });
    }
}
