package org.quorate.event.store;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.quorate.event.ClusterEvent;
import org.quorate.event.Recorded;

/** The parts of a record. Each has its own bounds, so that many services cannot displace the loss of a node. */
public enum Series {
    CLUSTER,
    SERVICES;

    /** The series to which an event belongs. */
    public static Series of(ClusterEvent event) {
        return event instanceof ClusterEvent.OfService ? SERVICES : CLUSTER;
    }

    /** The events of this series. */
    public List<Recorded> among(Collection<Recorded> events) {
        return events.stream().filter(one -> of(one.event()) == this).toList();
    }

    String fileName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
