package org.quorate.fenced;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.event.ClusterEvent;
import org.quorate.fenced.agent.KnownNodes;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEvent;
import org.quorate.fenced.core.state.Power;
import org.quorate.fencing.DeviceKinds;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeName;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/** Turns the devices' answers and the administrator's word into events. For the loop's thread. */
final class FencingRecord {
    /** A lossy link has the devices asked all the time, and those answers would displace the losses of nodes. */
    private static final Duration BETWEEN_ROUTINE_ANSWERS = Duration.ofHours(1);

    private final KnownNodes nodes;
    private final Consumer<ClusterEvent> record;
    /** The nodes of the questions that have no answer yet, by attempt. */
    private final Map<Long, NodeName> asked = new HashMap<>();
    /** The last answer about each node in its present silence or failure. A repeated answer is no event. */
    private final Map<NodeName, Power> answers = new HashMap<>();
    /** When an answer other than "off" about each member was last recorded. */
    private final Map<NodeName, Moment> recorded = new HashMap<>();
    /** The answers that are recorded only if their node is then lost, or found off. */
    private final Map<NodeName, ClusterEvent> withheld = new HashMap<>();
    private final Clock clock;
    private Epoch epoch = Epoch.NONE;

    FencingRecord(KnownNodes nodes, Consumer<ClusterEvent> record, Clock clock) {
        this.clock = clock;
        this.nodes = nodes;
        this.record = record;
    }

    void asks(FenceEffect.AskPower question) {
        asked.put(question.attempt(), question.victim());
    }

    void follow(FenceEvent event) {
        switch (event) {
            case FenceEvent.FellSilent(var node) -> {
                answers.remove(node);
                withheld.remove(node);
            }
            case FenceEvent.EpochInstalled(var installed) -> {
                epoch = installed;
                installed.left().stream().filter(gone -> !gone.clean()).forEach(gone -> release(gone.name()));
            }
            case FenceEvent.Settled settled -> answers.remove(settled.name());
            case FenceEvent.PowerTold(long attempt, var power) when asked.containsKey(attempt) -> {
                var node = asked.remove(attempt);
                var methods = nodes.methods(node.name());
                if (answers.put(node, power) != power && !methods.isEmpty()) {
                    answered(node, new ClusterEvent.PowerAsked(node.name(), switch (power) {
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

    private void answered(NodeName node, ClusterEvent.PowerAsked answer) {
        boolean routine = answer.power() != ClusterEvent.Power.OFF && epoch.names().contains(node);
        if (routine && recorded.containsKey(node)
                && clock.now().isBefore(recorded.get(node).plus(BETWEEN_ROUTINE_ANSWERS))) {
            withheld.putIfAbsent(node, answer);
            return;
        } else if (routine) {
            recorded.put(node, clock.now());
        }
        release(node);
        record.accept(answer);
    }

    private void release(NodeName node) {
        Optional.ofNullable(withheld.remove(node)).ifPresent(record);
    }
}
