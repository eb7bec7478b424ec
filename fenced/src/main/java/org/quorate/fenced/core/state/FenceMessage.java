package org.quorate.fenced.core.state;

import java.util.List;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

/** A message between members of the fence domain, delivered in the same order to all, sender included. */
public sealed interface FenceMessage {
    /** The word as a few words for a person. */
    String line();

    /**
     * The first word of every member in every epoch: what it does and knows.
     *
     * @param services   how many services run on the sender
     * @param revision   of that number, see {@link Services}
     * @param operations what the sender is cutting off at this moment
     * @param history    the last fencing of each node, as far as the sender knows; only the first members send it
     * @param cutsMillis how long the sender needs to cut off another node, in milliseconds; 0 where it does not know.
     *                   Said again in the same epoch when it has changed
     * @param switching  always true; release 0.6.0 would otherwise add a guess of the time of switching
     * @param disproved  the methods that nobody may run again, as far as the sender knows; release 0.6.0
     *                   neither sends nor heeds it
     * @param defersRace whether the sender begins a race late where fencing may have resumed it; release 0.6.0 does not
     */
    record Present(int services, long revision, List<Operation> operations, List<Fenced> history, long cutsMillis,
            boolean switching, List<Disproved> disproved, boolean defersRace) implements FenceMessage {
        public Present {
            operations = operations == null ? List.of() : List.copyOf(operations);
            history = history == null ? List.of() : List.copyOf(history);
            disproved = disproved == null ? List.of() : List.copyOf(disproved);
        }

        @Override
        public String line() {
            var nodes = operations.stream().map(Operation::node).toList();
            return "present with services " + services + (nodes.isEmpty() ? "" : " operating on " + nodes)
                    + (disproved.isEmpty() ? ""
                            : ", disproved methods of " + disproved.stream().map(Disproved::victim).toList());
        }
    }

    /**
     * The number of services on the sender has changed.
     *
     * @param revision grows with each change
     */
    record Services(int count, long revision) implements FenceMessage {
        @Override
        public String line() {
            return "services " + count;
        }
    }

    /** The sender has heard this revision of that node's number of services. */
    record Confirmed(NodeId of, long revision) implements FenceMessage {
        @Override
        public String line() {
            return "heard the services of " + of;
        }
    }

    /**
     * The sender wants to operate on a node. It may once its own claim comes back to it and nobody had the node.
     *
     * @param turn tells the sender's claims apart
     */
    record Claim(NodeId node, long turn) implements FenceMessage {
        @Override
        public String line() {
            return "claim " + node;
        }
    }

    /**
     * The sender operates on the node no more.
     *
     * @param through the epoch in which it began
     * @param success whether the node was cut off
     */
    record Release(NodeId node, long turn, long through, boolean success) implements FenceMessage {
        @Override
        public String line() {
            return "release " + node + (success ? " cut off" : "");
        }
    }

    /**
     * The victim's old cmand still answered after the success of this method, so nobody may run it again.
     *
     * @param method its fingerprint, as in {@link FencePolicy.Node}
     */
    record Disproved(NodeName victim, String method) implements FenceMessage {
        @Override
        public String line() {
            return "disproved a method of " + victim;
        }
    }

    /** A claim that stands. */
    record Operation(NodeId node, long turn) {}

    /**
     * How a node's last failure was settled.
     *
     * @param through  failures up to and with this epoch
     * @param how      {@code agent}, {@code override}, {@code external} or {@code member}
     * @param by       the node that saw to it
     * @param atMillis wall-clock time where it was first heard, for display only
     */
    record Fenced(NodeId node, long through, String how, NodeId by, long atMillis) {}
}
