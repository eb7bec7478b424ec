package org.quorate.event.incident;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.event.ClusterEvent;
import org.quorate.event.Trace;

/**
 * Follows each node from its entry into the cluster to its end. Of two nodes that start together only one is recorded
 * as joining, so the first epoch after a start of cmand counts as an entry too.
 */
final class Lives {
    /** The nodes that become members, by the index of the event that shows it. */
    private final Map<Integer, List<String>> entries = new HashMap<>();
    private final BitSet unseenEnds = new BitSet();
    /** The nodes that have booted or started cmand, and have not entered since. */
    private final Set<String> starting = new HashSet<>();
    /** The nodes that are known to be no members. */
    private final Set<String> gone = new HashSet<>();
    /** The index of the end of each node's record, until that node is recorded as lost or enters again. */
    private final Map<String, Integer> ended = new HashMap<>();

    Lives(List<HistoryEvent> events) {
        for (int at = 0; at < events.size(); at++) {
            follow(events.get(at), at);
        }
    }

    private void follow(HistoryEvent one, int at) {
        String seer = one.nodes().getFirst();
        switch (one.event()) {
            case ClusterEvent.Noticed noticed when noticed.trace() == Trace.RECORD_ENDED && !gone.contains(seer) -> {
                unseenEnds.set(at);
                ended.put(seer, at);
            }
            case ClusterEvent.Noticed noticed when noticed.trace() == Trace.BOOTED -> starting.add(seer);
            case ClusterEvent.DaemonStarted(var daemon, _, _) when daemon.equals("cmand") -> starting.add(seer);
            case ClusterEvent.NodeLost(var node, _, _) -> seenToEnd(node);
            case ClusterEvent.NodeLeft(var node, _) -> {
                seenToEnd(node);
                gone.add(node);
            }
            case ClusterEvent.NodeJoined(var node, _) -> {
                starting.add(node);
                enter(one.members(), at);
            }
            default -> enter(one.members(), at);
        }
    }

    private void seenToEnd(String node) {
        if (ended.containsKey(node)) {
            unseenEnds.clear(ended.remove(node));
        }
    }

    private void enter(List<String> members, int at) {
        var entering = members.stream().filter(starting::remove).toList();
        entering.forEach(gone::remove);
        entering.forEach(ended::remove);
        if (!entering.isEmpty()) {
            entries.put(at, entering);
        }
    }

    /** The nodes that the event with this index shows to have become members. */
    List<String> entering(int at) {
        return entries.getOrDefault(at, List.of());
    }

    /** Whether this event ends the record of a member whose loss no later event shows, as when all fail together. */
    boolean isUnseenEnd(int at) {
        return unseenEnds.get(at);
    }
}
