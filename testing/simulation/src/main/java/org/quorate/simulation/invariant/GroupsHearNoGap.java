package org.quorate.simulation.invariant;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.WorldEvent;

/**
 * Within an epoch, a daemon hears a message to its whole group only after those that the sender sent before it, and
 * directly after the one that the other daemons heard before it. Only the last messages of an epoch may be lost.
 */
public final class GroupsHearNoGap implements Invariant {
    /** Stands before the first message of an epoch. */
    private static final int NONE = -1;

    /** By message, the one that its sender sent before it. What a cmand itself tells a daemon is not among them. */
    private final Map<Message, Integer> sentAfter = new HashMap<>();
    /** By message, the one that its first hearer heard before it. */
    private final Map<Message, Integer> heardAfter = new HashMap<>();
    /** By node and group, what has happened in the node's present epoch. */
    private final Map<NodeId, Map<String, StepChooser>> courses = new HashMap<>();

    private record Message(String group, int number) {}

    private static final class StepChooser {
        private final Set<Integer> heard = new HashSet<>(Set.of(NONE));
        private int lastSent = NONE;
        private int lastHeard = NONE;
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        if (happening instanceof WorldEvent.EpochInstalled(var node, _)) {
            courses.remove(node);
        } else if (happening instanceof WorldEvent.GroupTold(var node, var group, int message)) {
            var course = courseOf(node, group);
            sentAfter.put(new Message(group, message), course.lastSent);
            course.lastSent = message;
        } else if (happening instanceof WorldEvent.GroupHeard(var node, var group, int message)
                && !hearsInOrder(courseOf(node, group), new Message(group, message))) {
            return Optional.of("a gap in group " + group + ": node " + node + " has missed an earlier message");
        }
        return Optional.empty();
    }

    private boolean hearsInOrder(StepChooser course, Message message) {
        if (!sentAfter.containsKey(message)) {
            return true;
        }
        boolean inOrder = course.heard.contains(sentAfter.get(message))
                && heardAfter.computeIfAbsent(message, _ -> course.lastHeard) == course.lastHeard;
        course.heard.add(message.number());
        course.lastHeard = message.number();
        return inOrder;
    }

    private StepChooser courseOf(NodeId node, String group) {
        return courses.computeIfAbsent(node, _ -> new HashMap<>()).computeIfAbsent(group, _ -> new StepChooser());
    }
}
