package org.quorate.conga.activity;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.NodeFenced;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.incident.History;
import org.quorate.event.incident.HistoryEvent;
import org.quorate.event.incident.Incident;
import org.quorate.health.ClusterStatus;

/**
 * A history as the states that nodes, services, the quorum, cluster.conf, drills and patches have entered. A subject
 * has one state at a time, so the word of a node that was apart from the working cluster is left out.
 */
public final class Timeline {
    /** The most events that luci offers. */
    public static final int KEPT = 2000;

    private final List<Event> events = new ArrayList<>();
    /** The latest event about each subject. */
    private final Map<String, Event> latest = new HashMap<>();
    /** The members that have quorum; empty while none are known to have it. */
    private final Set<String> working = new HashSet<>();
    /** The nodes that the latest cluster.conf drains. */
    private List<String> drained = List.of();

    /**
     * A {@code node}, {@code service}, {@code quorum}, {@code config} or {@code walk} entered a state, a service on a
     * node.
     */
    public record Event(long atMs, String kind, String subject, String state, String node) {}

    private Timeline() {}

    /** The latest events of a history, newest first. */
    public static List<Event> of(History history) {
        var timeline = new Timeline();
        var apart = new HashSet<HistoryEvent>();
        for (var incident : history.incidents()) {
            incident.events().stream().filter(one -> isOfLostSide(one, incident)).forEach(apart::add);
        }
        history.events().stream().filter(one -> !apart.contains(one)).forEach(timeline::follow);
        return timeline.events.reversed().stream().limit(KEPT).toList();
    }

    /** The states whose beginning a status tells, newest first. It is all that nodes without a record know. */
    public static List<Event> of(ClusterStatus status) {
        var dated = new ArrayList<Event>();
        for (var node : status.nodes()) {
            dated.add(new Event(node.fencedAtMs(), "node", node.name(), "fenced", ""));
            dated.add(new Event(node.member() ? node.joinedAtMs() : 0, "node", node.name(), node.state(), ""));
        }
        status.services().stream().filter(status::knows)
                .forEach(one -> dated.add(new Event(one.sinceMs(), "service", one.name(), one.state(), one.owner())));
        return dated.stream().filter(one -> one.atMs() > 0).sorted(Comparator.comparingLong(Event::atMs).reversed())
                .toList();
    }

    private static boolean isOfLostSide(HistoryEvent one, Incident incident) {
        return incident.kind() == Incident.Kind.NODE_LOST && incident.subjects().containsAll(one.nodes());
    }

    private void follow(HistoryEvent one) {
        long at = one.atMillis();
        if (one.event() instanceof ClusterEvent.QuorumChanged quorum && quorum.quorate()) {
            working.clear();
            working.addAll(quorum.members());
            quorum.members().forEach(node -> present(at, node));
        } else if (!working.isEmpty() && Collections.disjoint(working, one.nodes())) {
            return;
        }
        switch (one.event()) {
            case ClusterEvent.NodeJoined joined -> {
                if (!working.isEmpty()) {
                    working.add(joined.node());
                }
                present(at, joined.node());
            }
            case ClusterEvent.NodeLeft left -> gone(at, left.node(), "offline");
            case ClusterEvent.NodeLost lost -> gone(at, lost.node(), "lost");
            case NodeFenced fenced when !fenced.how().equals(NodeFenced.REJOINED) -> {
                add(at, "node", fenced.node(), "fenced", "");
                gone(at, fenced.node(), "offline");
            }
            case ClusterEvent.QuorumChanged quorum -> {
                if (!quorum.quorate()) {
                    working.clear();
                }
                add(at, "quorum", "", quorum.quorate() ? "quorate" : "inquorate", "");
            }
            case ClusterEvent.ConfigChanged change -> follow(at, change);
            case ClusterEvent.WalkChanged change -> add(at, "walk", change.walk(), switch (change.stage()) {
                case BEGAN, STEP -> "running";
                case FINISHED -> change.aborted() ? "aborted" : "finished";
                case FAILED -> "failed";
            }, "");
            case ServiceChanged change when !change.instance() -> follow(at, change);
            default -> { /* changes no state */ }
        }
    }

    private void follow(long at, ClusterEvent.ConfigChanged change) {
        add(at, "config", "", Integer.toString(change.version()), "");
        var before = drained;
        drained = change.drained();
        Stream.concat(before.stream(), drained.stream()).filter(node -> !isAbsent(node))
                .forEach(node -> present(at, node));
    }

    private boolean isAbsent(String node) {
        var last = latest.get("node " + node);
        return last != null && !List.of("member", "drained").contains(last.state());
    }

    private void present(long at, String node) {
        add(at, "node", node, drained.contains(node) ? "drained" : "member", "");
    }

    private void follow(long at, ServiceChanged change) {
        String state = switch (change.step()) {
            case STARTING -> "starting";
            case STARTED -> "started";
            case STOPPING -> "stopping";
            case STOPPED -> "stopped";
            case DISABLED -> "disabled";
            case FAILED, START_FAILED -> "recovering";
            case STOP_FAILED -> "failed";
            case LOST -> "unknown";
            case PART_FAILED, FROZEN, THAWED -> "";
        };
        if (!state.isEmpty()) {
            add(at, "service", change.service(), state,
                    List.of("stopped", "disabled").contains(state) ? "" : change.node());
        }
    }

    private void gone(long at, String node, String state) {
        working.remove(node);
        add(at, "node", node, state, "");
    }

    private void add(long at, String kind, String subject, String state, String node) {
        var event = new Event(at, kind, subject, state, node);
        var before = latest.put(kind + " " + subject, event);
        if (before == null || !before.state().equals(state) || !before.node().equals(node)) {
            events.add(event);
        }
    }
}
