package org.quorate.event.incident;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.event.ClusterEvent;

/**
 * The events of one cause.
 *
 * @param id       names the incident in later histories too; that of a fault is the same on all nodes
 * @param subjects the lost nodes, the failed service, or what else the cause is about; may be empty
 * @param events   at least one, the oldest first
 */
public record Incident(String id, Kind kind, List<String> subjects, List<HistoryEvent> events, List<Outage> outages) {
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

    /** Its events of one type, the oldest first. */
    public <T extends ClusterEvent> Stream<T> all(Class<T> type) {
        return events.stream().map(HistoryEvent::event).filter(type::isInstance).map(type::cast);
    }
}
