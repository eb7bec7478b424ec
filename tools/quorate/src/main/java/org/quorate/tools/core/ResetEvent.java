package org.quorate.tools.core;

import java.util.List;
import java.util.Optional;

/** An event for a {@link ResetStep}. Each but the first answers the last effect. */
public sealed interface ResetEvent {
    /**
     * A driver has come to the step.
     *
     * @param mark the {@link Boots#mark} of an earlier driver that has begun the step
     */
    record Started(Optional<String> mark) implements ResetEvent {}

    /** The check was made, and may have found an obstacle to the step. */
    record HealthSeen(Optional<String> obstacle) implements ResetEvent {}

    /**
     * The loss of the node was predicted.
     *
     * @param objections the reasons for which the cluster cannot spare it
     */
    record Predicted(boolean drained, List<String> objections) implements ResetEvent {
        public Predicted {
            objections = List.copyOf(objections);
        }
    }

    /** The members were asked for their boots and their state. */
    record NodesSeen(Boots boots, Members members, List<String> withRgmanager) implements ResetEvent {
        public NodesSeen {
            withRgmanager = List.copyOf(withRgmanager);
        }
    }

    /** cmand alone was asked, because a silent node holds up a question to all members. */
    record MembersSeen(Members members) implements ResetEvent {}

    /** The limit of a wait has passed, and this is still missing. */
    record TimedOut(String missing) implements ResetEvent {}

    /** fenced has granted the claims. */
    record Claimed(boolean fencedMeanwhile) implements ResetEvent {}

    /** The agents of the fence method have ended. */
    record MethodEnded(Optional<String> failure) implements ResetEvent {}

    /** The node has taken the order to stop feeding its watchdog. */
    record Starved() implements ResetEvent {}

    /** The node has said whether its watchdog device, and not the timer behind it, has reset it. */
    record WatchdogAsked(boolean fired) implements ResetEvent {}
}
