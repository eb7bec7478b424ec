package org.quorate.rgmanager.core.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.rgmanager.ServiceName;

/** Calls that must not overlap though different workers make them: all calls of one instance's agents. */
final class AgentLanes {
    /** By instance, its calls in the order in which they came. Only the first has been passed on; none is empty. */
    private final SortedMap<ServiceName, List<AgentQueue.Waiting>> lanes = new TreeMap<>();
    /** The lane of each call in {@link #lanes}, by its caller. */
    private final SortedMap<ServiceName, ServiceName> laneOf = new TreeMap<>();

    /** Adds a call, and returns whether it is its turn. */
    boolean add(ServiceName lane, AgentQueue.Waiting call) {
        laneOf.put(call.service(), lane);
        lanes.computeIfAbsent(lane, _ -> new ArrayList<>()).add(call);
        return lanes.get(lane).size() == 1;
    }

    /** A caller's call, if it waits for another. */
    Optional<AgentQueue.Waiting> blocked(ServiceName caller) {
        return Optional.ofNullable(laneOf.get(caller)).stream().flatMap(lane -> lanes.get(lane).stream().skip(1))
                .filter(call -> call.service().equals(caller)).findFirst();
    }

    /** Removes a caller's call, and returns the one whose turn has come by that. */
    Optional<AgentQueue.Waiting> remove(ServiceName caller) {
        var lane = laneOf.remove(caller);
        if (lane == null) {
            return Optional.empty();
        }
        var calls = lanes.get(lane);
        boolean wasFirst = calls.getFirst().service().equals(caller);
        calls.removeIf(call -> call.service().equals(caller));
        if (calls.isEmpty()) {
            lanes.remove(lane);
        }
        return calls.stream().findFirst().filter(_ -> wasFirst);
    }
}
