package org.quorate.event.loss;

import java.util.List;
import java.util.Optional;
import org.quorate.event.ClusterEvent.NodeLeft;
import org.quorate.event.incident.History;
import org.quorate.event.incident.HistoryEvent;
import org.quorate.event.incident.Incident;
import org.quorate.event.incident.Outage;

/**
 * One loss of a node, explained. Everything that shows a cause gets it here.
 *
 * @param incident the id of its incident
 * @param atMillis when the node was last heard, as far as that is known
 * @param back     whether it has joined again
 * @param evidence the events that the rule has read, less repetitions, the oldest first
 * @param outages  of the services that ran on the node
 */
public record NodeLoss(String node, String incident, long atMillis, Basis basis, boolean back,
        List<HistoryEvent> evidence, List<Outage> outages, List<Advice> advice) {
    public NodeLoss {
        evidence = List.copyOf(evidence);
        outages = List.copyOf(outages);
        advice = List.copyOf(advice);
    }

    /** Explains the loss of a node that is a subject of an incident of the kind {@code NODE_LOST}. */
    public static NodeLoss of(Incident incident, String node) {
        var facts = new Facts(incident, node);
        var basis = new CauseRule(facts).basis();
        return new NodeLoss(node, incident.id(), facts.heardAt(), basis, facts.isBack(), Evidence.of(facts.events()),
                outagesOf(incident, node), Advising.of(basis, facts));
    }

    /** The latest time that a node has gone, by a loss or in order; empty if the history has neither. */
    public static Optional<NodeLoss> latest(History history, String node) {
        var loss = history.latestLoss(node).map(incident -> of(incident, node));
        var leave = history.incidents().reversed().stream()
                .flatMap(incident -> leave(history, incident, node).stream()).findFirst();
        return later(history, loss, leave);
    }

    /** The second counts only after the return from the first. A lost node may still leave its own partition. */
    private static Optional<NodeLoss> later(History history, Optional<NodeLoss> first, Optional<NodeLoss> second) {
        return second.filter(next -> first.stream().allMatch(lost -> history.events().stream().anyMatch(one ->
                one.atMillis() > lost.atMillis() && one.atMillis() < next.atMillis()
                        && Facts.isJoinOf(one, lost.node())))).or(() -> first);
    }

    private static Optional<NodeLoss> leave(History history, Incident incident, String node) {
        return incident.events().reversed().stream()
                .filter(one -> one.event() instanceof NodeLeft left && left.node().equals(node)).findFirst()
                .map(left -> new NodeLoss(node, incident.id(), left.atMillis(), Basis.LEFT,
                        history.events().stream().anyMatch(one -> one.atMillis() > left.atMillis()
                                && Facts.isJoinOf(one, node)),
                        incident.events().stream().filter(one -> one.atMillis() <= left.atMillis()
                                && Facts.isAbout(one, node)).toList(), outagesOf(incident, node), List.of()));
    }

    private static List<Outage> outagesOf(Incident incident, String node) {
        return incident.outages().stream().filter(one -> one.from().equals(node)).toList();
    }

    /** The cause, which is {@link Cause#UNKNOWN} unless the evidence shows one. */
    public Cause cause() {
        return basis.cause();
    }

    /** The node and what happened to it, without a full stop, such as {@code node1 lost its power}. */
    public String headline() {
        return node + " " + (basis == Basis.LEFT ? "left the cluster" : cause().phrase());
    }
}
