package org.quorate.fenced.core.state;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.fence.MethodTime;

/**
 * An event for the fence domain. An event carries all that is needed to decide; nothing is looked up. An {@code ask} is
 * the shell's number for a question that awaits exactly one answer.
 */
public sealed interface FenceEvent {
    /** The cluster has a new epoch. */
    record EpochInstalled(Epoch epoch) implements FenceEvent {}

    /** The configuration was read, for the first time or again. */
    record PolicyRead(FencePolicy policy) implements FenceEvent {}

    /** A member of the domain said something, this node included. */
    record Heard(long epoch, NodeId from, FenceMessage word) implements FenceEvent {}

    /** A moment has come that {@link FenceEffect.WakeAt} asked for; early, late and twice do no harm. */
    record TimePassed() implements FenceEvent {}

    /**
     * All devices of a method have succeeded, or one failed, or the method was stopped.
     *
     * @param attempt as in {@link FenceEffect.RunMethod}
     * @param result  one line about how it went
     */
    record MethodEnded(long attempt, boolean success, String result) implements FenceEvent {}

    /**
     * A victim has outlived the success of a method. It comes before {@link MethodEnded}, and counts even if the
     * attempt was stopped meanwhile.
     *
     * @param method the fingerprint of that method, as in {@link FencePolicy.Node}
     */
    record MethodDisproved(NodeName victim, String method) implements FenceEvent {}

    /**
     * The whole cluster has been told that a node's failures are settled.
     *
     * @param atMillis wall-clock time, for display only
     */
    record Settled(NodeId node, NodeName name, long through, String how, NodeId by, long atMillis)
            implements FenceEvent {}

    /**
     * An administrator vouches that a node is off (fence_ack_manual(8)).
     *
     * @param failure where the same word was refused before, what {@link FenceEffect.Refuse} said with that: the
     *                failure that it was given for, or {@link #NO_FAILURE}; 0 where it is given now
     */
    record Acknowledged(long ask, NodeName node, String by, long failure) implements FenceEvent {
        /** The word was given when the node did not have to be fenced. */
        public static final long NO_FAILURE = -1;

        /** A word that is given now. */
        public Acknowledged(long ask, NodeName node, String by) {
            this(ask, node, by, 0);
        }
    }

    /** Who asked this is gone and needs no answer. */
    record AskerGone(long ask) implements FenceEvent {}

    /** A member has been silent for a good part of the token timeout. */
    record FellSilent(NodeName node) implements FenceEvent {}

    /** What {@link FenceEffect.AskPower} asked; {@code attempt} as there. */
    record PowerTold(long attempt, Power power) implements FenceEvent {}

    /**
     * All fence devices were asked for their nodes' state, which changes nothing.
     *
     * @param orders for each method that was asked, how long fencing would take until its devices have their orders
     */
    record DevicesChecked(List<MethodTime> orders) implements FenceEvent {
        public DevicesChecked {
            orders = List.copyOf(orders);
        }
    }

    /** A method has switched a running node off in this time, for fenced or for another program of this node. */
    record MethodTimed(MethodTime time) implements FenceEvent {}

    /**
     * A routine check has asked a node's first fence method for its status.
     *
     * @param method the fingerprint of that method, as in {@link FencePolicy.Node}
     */
    record MethodChecked(NodeName node, String method, Power power) implements FenceEvent {}

    /**
     * What {@link FenceEffect.Remember}, {@link FenceEffect.RememberDevices}, {@link FenceEffect.RememberTimes} and
     * {@link FenceEffect.RememberUnheard} stored; comes before all else.
     */
    record Recalled(int cutUnheard, SortedMap<NodeName, String> confirmed, List<MethodTime> times,
            List<NodeName> unheard) implements FenceEvent {
        public Recalled {
            unheard = List.copyOf(unheard);
            confirmed = Collections.unmodifiableSortedMap(new TreeMap<>(confirmed));
            times = List.copyOf(times);
        }
    }

    /** Somebody at this node wants to cut a node off with his own hands (fence_node(8)). */
    record OperationAsked(long ask, NodeName node) implements FenceEvent {}

    /** He is done with it, or gone. */
    record OperationOver(long ask, boolean success) implements FenceEvent {}

    /** {@code fence_tool join}. */
    record JoinAsked(long ask) implements FenceEvent {}

    /** {@code fence_tool leave}. */
    record LeaveAsked(long ask) implements FenceEvent {}

    /** {@code fence_tool ls}. */
    record DomainAsked(long ask) implements FenceEvent {}

    /** So many services run on this node now. */
    record ServicesCounted(int count) implements FenceEvent {}

    /** The node is about to leave the cluster, unless somebody says no. */
    record ShutdownAsked(long attempt) implements FenceEvent {}
}
