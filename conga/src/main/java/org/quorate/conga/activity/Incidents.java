package org.quorate.conga.activity;

import java.util.ArrayList;
import java.util.List;
import org.quorate.event.EventKinds;
import org.quorate.event.incident.History;
import org.quorate.event.incident.Incident;

/**
 * The latest incidents of a cluster.
 *
 * @param all        the newest first
 * @param unanswered the nodes whose records are missing in whole or in part
 * @param details    as in {@link Disclosure}
 */
public record Incidents(List<Entry> all, List<String> unanswered, boolean details) {
    /** With the longest texts, so many events still fit into a reply that luci accepts. */
    private static final int MOST_EVENTS = 3000;
    private static final int MOST_EVENTS_OF_ONE = 1000;

    /**
     * An incident.
     *
     * @param events  the oldest first
     * @param leftOut the number of its later events that are not listed
     */
    public record Entry(String id, String kind, List<String> subjects, List<RecordedEvent> events, int leftOut,
            List<ServiceOutage> outages, List<Loss> losses) {
        static Entry of(Incident incident, Disclosure disclosure) {
            var events = incident.events().stream().limit(MOST_EVENTS_OF_ONE)
                    .map(one -> RecordedEvent.of(one, disclosure)).toList();
            return new Entry(incident.id(), EventKinds.nameOf(incident.kind()), incident.subjects(), events,
                    incident.events().size() - events.size(), incident.outages().stream().limit(MOST_EVENTS_OF_ONE)
                            .map(one -> new ServiceOutage(one.service(), one.from(), one.to(), one.beganMillis(),
                                    one.endedMillis())).toList(),
                    incident.kind() != Incident.Kind.NODE_LOST ? List.of()
                            : incident.subjects().stream().map(node -> Loss.of(incident, node)).toList());
        }
    }

    /** Those of a history. With {@code faultsOnly}, only those in which a node or a service has failed. */
    public static Incidents of(History history, boolean faultsOnly, Disclosure disclosure) {
        var all = new ArrayList<Entry>();
        int events = 0;
        for (var incident : history.incidents().reversed()) {
            if (events < MOST_EVENTS && (incident.isFault() || !faultsOnly)) {
                all.add(Entry.of(incident, disclosure));
                events += all.getLast().events().size();
            }
        }
        return new Incidents(all, history.sources().stream().filter(one -> !one.problem().isEmpty())
                .map(History.Source::node).toList(), disclosure.details());
    }
}
