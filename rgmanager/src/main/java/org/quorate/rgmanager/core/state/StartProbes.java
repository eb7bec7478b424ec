package org.quorate.rgmanager.core.state;

import static org.quorate.protocol.rgmanager.ServiceState.RECOVERABLE;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERING;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPING;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.time.Moment;

/**
 * The rule that every start but a failover has a fresh probe of all members, and the starts that wait for one. Each
 * member sees the same rounds and records, so the node that starts a service knows that it has just been probed.
 */
public final class StartProbes {
    /** A round counts for this long, which is enough to pass a start on to its node. */
    private static final Duration FRESH = Duration.ofSeconds(1);
    /** The starts of a large round follow one another, so it counts for this much longer for each service. */
    private static final Duration FRESH_PER_SERVICE = Duration.ofMillis(20);
    /** A start that comes so soon after an interruption belongs to it. */
    private static final Duration SOON = Duration.ofSeconds(3);
    /** The failover of a primary includes an election. */
    private static final Duration ELECTION = Duration.ofSeconds(30);
    /** The probe before a move also counts after a stop of up to this length. */
    private static final Duration SHORT_STOP = Duration.ofSeconds(10);
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration PATIENCE_IN_AN_OUTAGE = Duration.ofSeconds(2);

    private final CoreContext context;
    /** By service, until when its start needs no further probe. */
    private final SortedMap<ServiceName, Moment> excused = new TreeMap<>();
    /** The services whose stop began with a fresh probe, each with the moment until which that stop is short. */
    private final SortedMap<ServiceName, Moment> stopping = new TreeMap<>();
    /** By service, until when a start ends an outage that the cluster's own stop has begun. */
    private final SortedMap<ServiceName, Moment> interrupted = new TreeMap<>();
    /** The services whose last round has left open whether a standby runs one of their scripts. */
    private final SortedSet<ServiceName> open = new TreeSet<>();
    /** The services for which this manager has yet to ask for a round; all are in {@link #awaited}. */
    private final SortedSet<ServiceName> wanted = new TreeSet<>();
    /** The services whose round this manager waits for. */
    private final SortedSet<ServiceName> awaited = new TreeSet<>();

    StartProbes(CoreContext context) {
        this.context = context;
    }

    /** Whether a start or a move of a service has to wait for a round. */
    public boolean isDue(ServiceName service) {
        var by = context.configuration();
        return !isFailover(context.record(service)) && !lasts(excused, service) && !by.replicated().isInstance(service)
                && !by.parts(service).stream().allMatch(by::isShared);
    }

    /** Whether the owner of a service is lost, or a check has failed and no start has since. */
    private boolean isFailover(ServiceRecord record) {
        return record.owner() != 0 && !context.isOnline(record.owner())
                || record.is(RECOVERABLE, RECOVERING) && context.note(record.name()).failedStarts().isEmpty();
    }

    /** Whether the cluster has only just stopped a service, so that each wait lengthens its outage. */
    public boolean isInterrupted(ServiceName service) {
        return lasts(interrupted, service);
    }

    /** The time after which a start goes on without the answers. */
    public Duration patience(ServiceName service) {
        return isInterrupted(service) ? PATIENCE_IN_AN_OUTAGE : PATIENCE;
    }

    private boolean lasts(Map<ServiceName, Moment> ends, ServiceName service) {
        return ends.containsKey(service) && context.now().isBefore(ends.get(service));
    }

    /** Asks for a round if one is due, and returns whether it was. Its end touches the service. */
    public boolean requestIfDue(ServiceName service) {
        boolean due = isDue(service);
        if (due) {
            request(service);
        }
        return due;
    }

    public void request(ServiceName service) {
        if (awaited.add(service)) {
            wanted.add(service);
        }
    }

    public boolean isAwaited(ServiceName service) {
        return awaited.contains(service);
    }

    public boolean hasRequests() {
        return !wanted.isEmpty();
    }

    /** The services of the next round. */
    public List<ServiceName> takeRequests() {
        var taken = List.copyOf(wanted);
        wanted.clear();
        return taken;
    }

    /** The round that this manager asked for has ended, or cannot be had. */
    public void answered(List<ServiceName> services) {
        services.forEach(awaited::remove);
        probed(services);
    }

    /** Any member's round has ended. */
    public void probed(List<ServiceName> services) {
        services.forEach(service -> excuse(service, FRESH.plus(FRESH_PER_SERVICE.multipliedBy(services.size()))));
    }

    /** Notes whether a round has left a possible copy open. Such a round does not count for the start after a stop. */
    public void noteOpen(ServiceName service, boolean isOpen) {
        if (isOpen) {
            open.add(service);
        } else {
            open.remove(service);
        }
    }

    /** An order has a service probed before it stops it. That round counts for the start, even if it hangs. */
    public void probedForRestart(ServiceName service) {
        stopping.put(service, context.now().plus(SHORT_STOP));
    }

    private void excuse(ServiceName service, Duration length) {
        excused.merge(service, context.now().plus(length), (one, other) -> one.isBefore(other) ? other : one);
    }

    /** A record was replaced. */
    public void written(ServiceRecord before, ServiceRecord record) {
        var service = record.name();
        if (record.is(STOPPED) && !context.note(service).failedStarts().isEmpty()
                || before.is(STARTING) && record.is(STARTED)) {
            Stream.of(excused, stopping, interrupted).forEach(ends -> ends.remove(service));
            return;
        }
        boolean failsOver = isFailover(before) || hasFaulted(before);
        if (failsOver) {
            excuse(service, context.isUnit(service) ? ELECTION : SOON);
        }
        if (before.is(STARTED) && record.is(STOPPING) && lasts(excused, service)) {
            stopping.put(service, context.now().plus(SHORT_STOP));
        } else if (before.is(STOPPING, RECOVERABLE) && record.owner() == 0) {
            interrupted.put(service, context.now().plus(SOON));
            if (open.remove(service) && !failsOver) {
                excused.remove(service);
            } else if (lasts(stopping, service)) {
                excuse(service, FRESH);
            }
            stopping.remove(service);
        }
    }

    /** A plan stops a primary after a failed check as it does for a switchover, so only the fault tells them apart. */
    private boolean hasFaulted(ServiceRecord record) {
        return record.owner() != 0 && record.is(STARTED, STOPPING) && context.isUnit(record.name())
                && Stream.of(record.name(), ReplicatedServices.instance(record.name(), record.owner()))
                        .anyMatch(unit -> context.attribute(record.owner(), AttributeNames.fault(unit)).isPresent());
    }
}
