package org.quorate.conga.luci;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.conga.http.Json;
import org.quorate.conga.node.NodeStatus;
import org.quorate.health.ClusterStatus;

/** The changes that luci has seen in one cluster, newest first. */
final class Timeline {
    private static final int KEPT = 2000;

    private final Path file;
    private volatile List<Event> events;
    private List<Event> saved;
    /** The last status; null at first. Each node reports each change, so most calls repeat it. */
    private NodeStatus observed;
    /** The latest event about each subject. */
    private final Map<String, Event> latest = new HashMap<>();

    /** A {@code node}, {@code service}, {@code quorum} or {@code config} entered a state, a service on a node. */
    record Event(long atMs, String kind, String subject, String state, String node) {}

    Timeline(Path file) throws IOException {
        this.file = file;
        events = Json.load(file, Event[].class).map(List::<Event>of).orElse(List.of());
        saved = events;
        events.reversed().forEach(this::isNews);
    }

    List<Event> events() {
        return events;
    }

    /** Records the differences from what was seen before. For one thread at a time. */
    void observe(NodeStatus status, List<NodeStatus> reports, long now) {
        // During an update, the node with the newest epoch may still have the old version.
        int version = reports.stream().mapToInt(NodeStatus::configVersion).max().orElse(0);
        if (status.member()) {
            record(List.of(new Event(now, "config", "", String.valueOf(version), "")));
        }
        if (!status.equals(observed)) {
            observed = status;
            recordStates(status, now);
        }
    }

    private void recordStates(NodeStatus status, long now) {
        if (!status.member()) {
            record(unknown("node|service|quorum", now));
            return;
        }
        var seen = new ArrayList<Event>();
        status.nodes().forEach(node -> statesOf(node)
                .forEach(state -> seen.add(new Event(now, "node", node.name(), state, ""))));
        seen.add(new Event(now, "quorum", "", status.quorum().quorate() ? "quorate" : "inquorate", ""));
        if (status.servicesKnown()) {
            status.services().forEach(
                    one -> seen.add(new Event(now, "service", one.name(), status.stateOf(one), one.owner())));
        } else if (!status.quorum().quorate()) {
            seen.addAll(unknown("service", now));
        }
        record(seen);
    }

    private List<String> statesOf(ClusterStatus.Node node) {
        var before = latest.get("node " + node.name());
        String was = before == null ? "" : before.state();
        // At a cluster's start, a node that has not joined yet is a victim too, but nobody has lost it.
        if (node.lost() && (was.isEmpty() || was.equals("offline"))) {
            return List.of("offline");
        }
        boolean fenced = was.equals("lost") && node.offline() && node.fencedAtMs() > 0;
        return fenced ? List.of("fenced", "offline") : List.of(node.state());
    }

    private List<Event> unknown(String kinds, long now) {
        return latest.values().stream().filter(event -> event.kind().matches(kinds))
                .map(event -> new Event(now, event.kind(), event.subject(), "unknown", "")).toList();
    }

    private void record(List<Event> states) {
        var seen = new ArrayList<>(states);
        seen.removeIf(event -> !isNews(event));
        if (!seen.isEmpty()) {
            events = Stream.concat(seen.reversed().stream(), events.stream()).limit(KEPT).toList();
        }
    }

    private boolean isNews(Event event) {
        var before = latest.put(event.kind() + " " + event.subject(), event);
        return before == null || !before.state().equals(event.state()) || !before.node().equals(event.node());
    }

    synchronized void save() throws IOException {
        var now = events;
        if (now != saved) {
            Json.store(file, now);
            saved = now;
        }
    }
}
