package org.quorate.tools.admin.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.EventText;
import org.quorate.event.incident.History;
import org.quorate.event.incident.HistoryEvent;
import org.quorate.event.incident.Incident;
import org.quorate.event.incident.Outage;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Table;

/** A history for a person. Each incident has a heading, its events with the seconds since then, and its outages. */
public record HistoryText(History history, ClockText times) {
    /** The steps of further services of an incident are only counted, unless they are failures. */
    private static final int MOST_SERVICES = 10;

    /** The lines; none if nothing has happened. */
    public List<String> lines() {
        var lines = new ArrayList<String>();
        for (var incident : history.incidents()) {
            lines.addAll(lines.isEmpty() ? List.of() : List.of(""));
            lines.add(times.numeric(incident.beganMillis() / 1000) + "  " + Table.printable(title(incident)));
            lines.addAll(events(incident));
            incident.outages().stream().limit(MOST_SERVICES)
                    .forEach(outage -> lines.add("  " + Table.printable(outage(outage))));
            if (incident.outages().size() > MOST_SERVICES) {
                lines.add("  " + (incident.outages().size() - MOST_SERVICES) + " more outages; --json lists them");
            }
        }
        return lines;
    }

    /** The cause of an incident in a few words. */
    static String title(Incident incident) {
        String subjects = String.join(", ", incident.subjects().stream().map(EventText::service).toList());
        return switch (incident.kind()) {
            case NODE_LOST -> incident.endedTogether().size() == incident.subjects().size()
                    ? "All nodes went down together: " + subjects
                    : subjects + (incident.subjects().size() == 1 ? " was lost" : " were lost");
            case SERVICE_FAILED -> subjects + " failed";
            case ORDER -> incident.all(ClusterEvent.Ordered.class).findFirst()
                    .map(order -> "Order to " + EventText.order(order)).orElse("Command");
            case UPDATE -> "Update of cluster.conf";
            case WALK -> "A " + subjects;
            case MEMBERSHIP -> "Change of members";
            case OTHER -> "Other events";
        };
    }

    private static List<String> events(Incident incident) {
        var named = incident.all(ServiceChanged.class).map(ServiceChanged::service).distinct().limit(MOST_SERVICES)
                .toList();
        var events = Retelling.of(incident.events());
        var shown = events.stream().filter(one -> !(one.event() instanceof ServiceChanged change)
                || change.step().isFailure() || named.contains(change.service())).toList();
        var lines = new ArrayList<>(Table.lines(shown.stream().map(one -> row(one, incident.beganMillis())).toList()));
        if (shown.size() < events.size()) {
            lines.add("  " + (events.size() - shown.size()) + " steps of other services; --json lists them");
        }
        return lines;
    }

    private static List<String> row(HistoryEvent one, long beganMillis) {
        return List.of(String.format(Locale.ROOT, "%9s", EventText.time(one.atMillis() - beganMillis)),
                one.nodes().size() > 2 ? one.nodes().size() + " nodes" : String.join(",", one.nodes()),
                Table.printable(EventText.of(one.event())));
    }

    private static String outage(Outage outage) {
        String service = EventText.service(outage.service());
        return outage.isOver()
                ? service + " was down for " + EventText.time(outage.millis()) + ", and then ran on " + outage.to()
                : service + " has not run since";
    }
}
