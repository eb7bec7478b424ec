package org.quorate.fenced;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.quorate.event.ClusterEvent;
import org.quorate.fenced.agent.KnownNodes;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEvent;
import org.quorate.fenced.core.state.Power;
import org.quorate.fencing.DeviceKinds;
import org.quorate.protocol.cman.NodeName;

/** Turns the devices' answers and the administrator's word into events. For the loop's thread. */
final class FencingRecord {
    private final KnownNodes nodes;
    private final Consumer<ClusterEvent> record;
    /** The nodes of the questions that have no answer yet, by attempt. */
    private final Map<Long, NodeName> asked = new HashMap<>();
    /** The last answer about each node in its present silence or failure. A repeated answer is no event. */
    private final Map<NodeName, Power> answers = new HashMap<>();

    FencingRecord(KnownNodes nodes, Consumer<ClusterEvent> record) {
        this.nodes = nodes;
        this.record = record;
    }

    void asks(FenceEffect.AskPower question) {
        asked.put(question.attempt(), question.victim());
    }

    void follow(FenceEvent event) {
        switch (event) {
            case FenceEvent.FellSilent(var node) -> answers.remove(node);
            case FenceEvent.Settled settled -> answers.remove(settled.name());
            case FenceEvent.PowerTold(long attempt, var power) when asked.containsKey(attempt) -> {
                var node = asked.remove(attempt);
                var methods = nodes.methods(node.name());
                if (answers.put(node, power) != power && !methods.isEmpty()) {
                    record.accept(new ClusterEvent.PowerAsked(node.name(), switch (power) {
                        case ON -> ClusterEvent.Power.ON;
                        case OFF -> ClusterEvent.Power.OFF;
                        case UNKNOWN -> ClusterEvent.Power.UNKNOWN;
                    }, DeviceKinds.of(methods.getFirst().devices())));
                }
            }
            case FenceEvent.Acknowledged word when word.failure() == 0 -> record.accept(new ClusterEvent.Ordered(
                    ClusterEvent.Ordered.Verb.CONFIRM_OFF, word.node().name(), "", word.by(), ""));
            default -> { /* the other events are cmand's, or are told with their method */ }
        }
    }
}
