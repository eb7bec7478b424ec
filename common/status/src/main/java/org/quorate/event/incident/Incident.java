package org.quorate.event.incident;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.event.ClusterEvent;
import org.quorate.event.Trace;

/**
 * The events of one cause.
 *
 * @param id       names the incident in later histories too; that of a fault is the same on all nodes
 * @param subjects the lost nodes, the failed service, or what else the cause is about; may be empty
 * @param events   at least one, the oldest first
 */
public record Incident(String id, Kind kind, List<String> subjects, List<HistoryEvent> events, List<Outage> outages) {
    /** A node notes that it runs every few seconds, and power supplies hold out for different times. */
    private static final long ONE_MOMENT_MILLIS = 6000;

    /** The cause of an incident. */
    public enum Kind {
        /** Nodes have failed or were cut off. Their fencing, their services' moves and their return belong to it. */
        NODE_LOST,
        SERVICE_FAILED,
        /** An administrator's order. */
        ORDER,
        /** An update of cluster.conf. */
        UPDATE,
        /** A drill or a patch, with the orders that it gave. */
        WALK,
        /** Nodes have started, joined or left in order. */
        MEMBERSHIP,
        /** Anything else, such as a silence that has passed. */
        OTHER
    }

    public Incident {
        subjects = List.copyOf(subjects);
        events = List.copyOf(events);
        outages = List.copyOf(outages);
    }

    /** The time of its first event. */
    public long beganMillis() {
        return events.getFirst().atMillis();
    }

    /** The time of its last event so far. */
    public long lastMillis() {
        return events.getLast().atMillis();
    }

    /** Whether a node or a service has failed. */
    public boolean isFault() {
        return kind == Kind.NODE_LOST || kind == Kind.SERVICE_FAILED;
    }

    /** The last members, if their records break off one right after the other and no node has gone on; else none. */
    public Set<String> endedTogether() {
        var ends = new HashMap<String, Long>();
        var witnesses = new HashSet<String>();
        for (var one : events) {
            if (one.event() instanceof ClusterEvent.Noticed noticed && noticed.trace() == Trace.RECORD_ENDED) {
                ends.putIfAbsent(one.nodes().getFirst(), one.atMillis());
            } else if (one.event() instanceof ClusterEvent.NodeLost) {
                witnesses.addAll(one.nodes());
            }
        }
        ends.keySet().retainAll(subjects);
        var last = new ArrayList<String>();
        for (String node : ends.keySet().stream().sorted(Comparator.comparing(ends::get)).toList()) {
            if (!last.isEmpty() && ends.get(node) - ends.get(last.getLast()) > ONE_MOMENT_MILLIS) {
                last.clear();
            }
            last.add(node);
        }
        return kind == Kind.NODE_LOST && last.size() > 1 && ends.keySet().containsAll(witnesses) ? Set.copyOf(last)
                : Set.of();
    }

    /** Its events of one type, the oldest first. */
    public <T extends ClusterEvent> Stream<T> all(Class<T> type) {
        return events.stream().map(HistoryEvent::event).filter(type::isInstance).map(type::cast);
    }
}
