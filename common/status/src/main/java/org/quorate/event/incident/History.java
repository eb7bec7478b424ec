package org.quorate.event.incident;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.protocol.ccs.NodeEvents;

/**
 * What has happened in a cluster since some time, by the records of the nodes that have answered.
 *
 * @param events    the oldest first. Where a clock was set back, their times are not in order
 * @param incidents in the order of their first events; each event is in exactly one
 * @param sources   the nodes that were asked, the asking one first
 */
public record History(List<HistoryEvent> events, List<Incident> incidents, List<Source> sources) {
    /** The history when nothing is known. */
    public static final History NONE = new History(List.of(), List.of(), List.of());

    /**
     * A node that was asked for its record.
     *
     * @param problem     why its record is missing in whole or in part; else empty
     * @param aheadMillis by how much its clock is ahead of the asking node's
     * @param fromMillis  the time from which its answer is complete; 0 if it has no record
     */
    public record Source(String node, String problem, long aheadMillis, long fromMillis) {}

    public History {
        events = List.copyOf(events);
        incidents = List.copyOf(incidents);
        sources = List.copyOf(sources);
    }

    /** Merges the nodes' records. The first node's clock counts, and shows {@code nowMillis}. */
    public static History of(List<NodeEvents> records, long nowMillis) {
        return of(Persons.named(Merge.of(records, nowMillis)), records.stream().map(one -> new Source(one.node(),
                one.problem(), one.aheadMillis(), one.fromMillis() == 0 ? 0 : one.fromMillis() - one.aheadMillis()))
                .toList());
    }

    /**
     * Groups events that are merged and sorted already. A node that was cut off has recorded the loss of the other
     * side's services, which ran on; those events are left out.
     */
    public static History of(List<HistoryEvent> events, List<Source> sources) {
        var incidents = Grouping.of(events);
        var untrue = incidents.stream().filter(one -> one.kind() == Incident.Kind.NODE_LOST)
                .flatMap(loss -> loss.events().stream().filter(one -> one.event() instanceof ServiceChanged change
                        && change.step() == ServiceChanged.Step.LOST && !loss.subjects().contains(change.node())))
                .collect(Collectors.toSet());
        return untrue.isEmpty() ? new History(events, incidents, sources)
                : of(events.stream().filter(one -> !untrue.contains(one)).toList(), sources);
    }

    /** The latest incident in which a node or a service has failed. */
    public Optional<Incident> latestFault() {
        return incidents.reversed().stream().filter(Incident::isFault).findFirst();
    }

    /** The latest incident in which this node was lost. */
    public Optional<Incident> latestLoss(String node) {
        return incidents.reversed().stream()
                .filter(one -> one.kind() == Incident.Kind.NODE_LOST && one.subjects().contains(node)).findFirst();
    }
}
