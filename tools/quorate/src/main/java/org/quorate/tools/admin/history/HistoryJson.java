package org.quorate.tools.admin.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.ServiceChanged.Step;
import org.quorate.event.EventKinds;
import org.quorate.event.EventText;
import org.quorate.event.incident.History;
import org.quorate.event.incident.HistoryEvent;
import org.quorate.event.incident.Incident;
import org.quorate.event.incident.Outage;
import org.quorate.tools.cli.JsonText;

/** A history for scripts. Events and log lines have the same fields; the kind of a log line is {@code log}. */
record HistoryJson(History history, MergedLogs logs, List<String> notes) {
    private record Row(long atMs, Object json) {}

    String document() {
        var rows = new ArrayList<Row>();
        logs.events().forEach(one -> rows.add(new Row(one.entry().atMs(), JsonText.object("atMs", one.entry().atMs(),
                "nodes", List.copyOf(one.nodes()), "daemon", one.entry().daemon(), "level", one.entry().level(),
                "text", one.entry().text(), "kind", "log", "incident", "", "values", Map.of()))));
        history.incidents().forEach(incident -> incident.events()
                .forEach(one -> rows.add(new Row(one.atMillis(), event(one, incident)))));
        return JsonText.of(JsonText.object(
                "events", rows.stream().sorted(Comparator.comparingLong(Row::atMs)).map(Row::json).toList(),
                "incidents", history.incidents().stream().map(HistoryJson::incident).toList(), "notes", notes));
    }

    private static Object event(HistoryEvent one, Incident incident) {
        var event = one.event();
        return JsonText.object("atMs", one.atMillis(), "nodes", one.nodes(), "daemon", daemon(event),
                "level", level(event), "text", EventText.of(event), "kind", EventKinds.nameOf(event),
                "incident", incident.id(), "values", EventKinds.valuesOf(event));
    }

    private static Object incident(Incident one) {
        return JsonText.object("id", one.id(), "kind", EventKinds.nameOf(one.kind()), "subjects", one.subjects(),
                "beganMs", one.beganMillis(), "lastMs", one.lastMillis(), "text", HistoryText.title(one),
                "outages", one.outages().stream().map(HistoryJson::outage).toList());
    }

    private static Object outage(Outage one) {
        return JsonText.object("service", one.service(), "from", one.from(), "to", one.to(),
                "beganMs", one.beganMillis(), "endedMs", one.endedMillis());
    }

    /** The daemon whose subject an event is. */
    private static String daemon(ClusterEvent event) {
        return switch (event) {
            case ClusterEvent.DaemonStarted started -> started.daemon();
            case ClusterEvent.GaveUp end -> end.daemon();
            case ClusterEvent.NodeJoined _, ClusterEvent.NodeLeft _, ClusterEvent.NodeLost _,
                    ClusterEvent.NodeSuspected _, ClusterEvent.QuorumChanged _ -> "cmand";
            case ClusterEvent.PowerAsked _, ClusterEvent.FenceTried _, ClusterEvent.NodeFenced _ -> "fenced";
            case ClusterEvent.ServiceChanged _ -> "rgmanager";
            case ClusterEvent.ConfigChanged _ -> "ccsd";
            default -> "quorate";
        };
    }

    private static String level(ClusterEvent event) {
        return switch (event) {
            case ClusterEvent.GaveUp _ -> "ERROR";
            case ClusterEvent.ServiceChanged change when change.step() == Step.STOP_FAILED -> "ERROR";
            case ClusterEvent.ServiceChanged change when change.step().isFailure() || change.step() == Step.LOST ->
                    "WARN";
            case ClusterEvent.NodeLost _, ClusterEvent.NodeSuspected _ -> "WARN";
            case ClusterEvent.FenceTried tried when !tried.success() -> "WARN";
            case ClusterEvent.QuorumChanged quorum when !quorum.quorate() -> "WARN";
            default -> "INFO";
        };
    }
}
