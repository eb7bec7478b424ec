package org.quorate.rgmanager.core.state;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.MIGRATING;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.rgmanager.DecisionKind;
import org.quorate.protocol.rgmanager.ResourceFailure;
import org.quorate.protocol.rgmanager.ServiceFacts.Trouble;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.protocol.rgmanager.TypedDecision;

/** When each outage began, and which resources have failed in it. It is only reported, and decides nothing. */
public final class ServiceTroubles {
    /** A failed start may be followed by failed stops before a decision quotes them. */
    private static final int KEPT = 8;

    private final CoreContext context;
    /** The beginning of each service's outage, from its last run or from the order to start it. */
    private final SortedMap<ServiceName, Beginning> outages = new TreeMap<>();
    /** The latest failures on this node, the oldest first; at most {@link #KEPT} for each service or instance. */
    private final SortedMap<ServiceName, List<Logged>> logged = new TreeMap<>();

    /** The time in seconds since 1970, and the number of the last decision before it. */
    private record Beginning(long since, long decision) {}

    /** A failure, and the sentence by which logs and decisions quote it. */
    private record Logged(String line, ResourceFailure failure) {}

    ServiceTroubles(CoreContext context) {
        this.context = context;
    }

    /** A resource has failed on this node. */
    public void failed(ServiceName unit, String line, ResourceFailure failure) {
        var latest = logged.computeIfAbsent(unit, _ -> new ArrayList<>());
        latest.removeIf(old -> old.line().equals(line));
        latest.add(new Logged(line, failure));
        if (latest.size() > KEPT) {
            latest.removeFirst();
        }
    }

    /** The failures that the reason of a decision quotes. */
    List<ResourceFailure> quotedIn(ServiceName unit, String why) {
        return logged.getOrDefault(unit, List.of()).stream().filter(one -> why.contains(one.line()))
                .map(Logged::failure).toList();
    }

    /** A write is about to enter the history. */
    public void written(ServiceRecord before, ServiceRecord after) {
        var now = new Beginning(after.transition(), context.history().number(after.name()));
        if (after.is(STARTED, MIGRATING)) {
            outages.remove(after.name());
        } else if (before.is(STARTED, MIGRATING) || before.is(DISABLED) && !after.is(DISABLED)) {
            outages.put(after.name(), now);
        } else {
            outages.putIfAbsent(after.name(), now);
        }
    }

    /** Only these services are there still. */
    public void keep(Collection<ServiceName> units) {
        var kept = new TreeSet<>(units);
        outages.keySet().retainAll(kept);
        logged.keySet().retainAll(kept);
    }

    /** A manager without quorum hears no writes, so a service may have run in between. */
    public void forgetOutages() {
        outages.clear();
    }

    /** The trouble of a service, unless nothing is known of any. */
    public Optional<Trouble> of(ServiceRecord record) {
        var outage = Optional.ofNullable(outages.get(record.name())).filter(_ -> !record.is(STARTED, MIGRATING));
        var decisions = context.history().of(record.name()).reversed().stream()
                .takeWhile(one -> one.kind() != DecisionKind.RESET && one.kind() != DecisionKind.DISABLE
                        && one.number() > outage.map(Beginning::decision).orElse(0L)).toList();
        var byNode = new TreeMap<Integer, ResourceFailure>();
        for (var decision : record.is(STARTED, MIGRATING) ? latestFailure(decisions) : decisions) {
            // A wait is over with the next decision, or with the start.
            boolean waits = decision.equals(decisions.getFirst()) && record.is(ServiceState.STARTING);
            var failures = decision.failures().stream()
                    .filter(one -> waits || one.kind() != ResourceFailure.Kind.AWAITED).toList();
            // Without the beginning of the outage, an older failure may belong to another one.
            if (!failures.isEmpty() && (outage.isPresent() || byNode.isEmpty())) {
                // What has failed a service is its stop, which comes last. Otherwise the first failure is the cause.
                byNode.putIfAbsent(decision.node(),
                        record.is(ServiceState.FAILED) ? failures.getLast() : failures.getFirst());
            }
        }
        return Optional.of(new Trouble(record.name(), outage.map(Beginning::since).orElse(0L),
                List.copyOf(byNode.values()))).filter(_ -> !byNode.isEmpty() || outage.isPresent());
    }

    private static List<TypedDecision> latestFailure(List<TypedDecision> newestFirst) {
        return newestFirst.stream()
                .filter(one -> one.kind() == DecisionKind.FAILURE || one.kind() == DecisionKind.PART_FAILURE).limit(1)
                .toList();
    }
}
