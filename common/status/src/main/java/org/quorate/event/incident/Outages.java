package org.quorate.event.incident;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.event.ClusterEvent.CheckTimedOut;
import org.quorate.event.ClusterEvent.NodeLost;
import org.quorate.event.ClusterEvent.NodeSuspected;
import org.quorate.event.ClusterEvent.Noticed;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.Trace;

/** Finds the services' outages in a history. Each belongs to the incident in which it has begun. */
final class Outages {
    private final Map<Group, List<HistoryEvent>> members;
    private final Map<Group, List<Outage>> found = new HashMap<>();
    /** The outages that have no end yet, by service. */
    private final Map<String, Begun> open = new LinkedHashMap<>();
    /** The first check of each service that has timed out since its start, of the latest incident that has one. */
    private final Map<String, Begun> hung = new HashMap<>();
    /** Where each service has last started. */
    private final Map<String, String> lastOwner = new TreeMap<>();
    /** When each lost node of an incident was last heard. */
    private final Map<Group, Map<String, Long>> lastHeard = new HashMap<>();

    private record Begun(Group group, String from, long atMillis) {}

    private Outages(Map<Group, List<HistoryEvent>> members) {
        this.members = members;
    }

    /**
     * The outages of each group.
     *
     * @param groups  the group of each event
     * @param members the events of each group
     */
    static Map<Group, List<Outage>> of(List<HistoryEvent> events, List<Group> groups,
            Map<Group, List<HistoryEvent>> members) {
        var outages = new Outages(members);
        for (int at = 0; at < events.size(); at++) {
            if (events.get(at).event() instanceof ServiceChanged change && !change.instance()) {
                outages.follow(change, events.get(at).atMillis(), groups.get(at));
            } else if (events.get(at).event() instanceof CheckTimedOut(var service, long afterMillis)) {
                outages.hung.merge(service, new Begun(groups.get(at), "", events.get(at).atMillis() - afterMillis),
                        (first, next) -> first.group() == next.group() ? first : next);
            } else if (events.get(at).event() instanceof Noticed noticed && noticed.trace() == Trace.RECORD_ENDED) {
                outages.recordEnded(events.get(at).nodes().getFirst(), events.get(at).atMillis(), groups.get(at));
            }
        }
        List.copyOf(outages.open.keySet()).forEach(service -> outages.end(service, "", 0));
        return outages.found;
    }

    private void follow(ServiceChanged change, long atMillis, Group group) {
        switch (change.step()) {
            case STOPPING -> open.putIfAbsent(change.service(), new Begun(group, change.node(), atMillis));
            // A stop that costs the node is part of that loss, whatever has ordered it.
            case STOP_FAILED -> open.merge(change.service(), new Begun(group, change.node(), atMillis), (earlier, _) ->
                    group.is(Incident.Kind.NODE_LOST) ? new Begun(group, earlier.from(), earlier.atMillis()) : earlier);
            case FAILED -> open.putIfAbsent(change.service(), new Begun(group, change.node(),
                    Optional.ofNullable(hung.get(change.service())).filter(check -> check.group() == group)
                            .map(Begun::atMillis).orElse(atMillis)));
            case LOST -> {
                long heard = lastHeard.computeIfAbsent(group, this::lastHeard).getOrDefault(change.node(), atMillis);
                open.merge(change.service(), new Begun(group, change.node(), heard),
                        (earlier, _) -> new Begun(group, earlier.from(), Math.min(earlier.atMillis(), heard)));
            }
            case STARTED -> {
                hung.remove(change.service());
                lastOwner.put(change.service(), change.node());
                end(change.service(), change.node(), atMillis);
            }
            case STARTING, STOPPED, DISABLED, START_FAILED, PART_FAILED, FROZEN, THAWED -> {
                // None of these ends a service that runs.
            }
        }
    }

    /** If no member has seen a node's loss, none has recorded that of its services. */
    private void recordEnded(String node, long atMillis, Group group) {
        if (!group.hasLostUnseen(node)) {
            return;
        }
        lastOwner.forEach((service, owner) -> {
            if (owner.equals(node)) {
                open.putIfAbsent(service, new Begun(group, node, atMillis));
            }
        });
    }

    private Map<String, Long> lastHeard(Group group) {
        var heard = new HashMap<String, Long>();
        for (var one : members.get(group)) {
            if (one.event() instanceof NodeSuspected sign && sign.silentMillis() > 0) {
                heard.merge(sign.node(), one.atMillis() - sign.silentMillis(), Math::min);
            } else if (one.event() instanceof NodeLost lost) {
                heard.merge(lost.node(), one.atMillis(), Math::min);
            }
        }
        return heard;
    }

    private void end(String service, String to, long atMillis) {
        var begun = open.remove(service);
        if (begun != null) {
            found.computeIfAbsent(begun.group(), _ -> new ArrayList<>())
                    .add(new Outage(service, begun.from(), to, begun.atMillis(), atMillis));
        }
    }
}
