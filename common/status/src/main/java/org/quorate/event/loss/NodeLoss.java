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
 * @param outages  that the loss has caused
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
        var loss = history.latestLoss(node);
        var own = loss.stream().flatMap(incident -> incident.events().stream()).filter(one -> Facts.isEndOf(one, node))
                .findFirst();
        // A lost node may still leave its own partition, so a leave counts only after its return.
        var since = history.events().stream().dropWhile(one -> own.isPresent() && !one.equals(own.get()))
                .dropWhile(one -> own.isPresent() && !one.members().contains(node)).toList();
        var after = since.reversed().stream()
                .takeWhile(one -> !(one.event() instanceof NodeLeft left && left.node().equals(node))).toList();
        if (after.size() == since.size()) {
            return loss.map(incident -> of(incident, node));
        }
        var left = since.get(since.size() - after.size() - 1);
        return history.incidents().reversed().stream().filter(incident -> incident.events().contains(left)).findFirst()
                .map(incident -> new NodeLoss(node, incident.id(), left.atMillis(), Basis.LEFT,
                        after.stream().anyMatch(one -> one.members().contains(node)),
                        incident.events().subList(0, incident.events().indexOf(left) + 1).stream()
                                .filter(one -> Facts.isAbout(one, node)).toList(),
                        incident.outages().stream().filter(one -> one.from().equals(node)).toList(), List.of()));
    }

    /** The services of other nodes count too, unless those were lost as well: they may have depended on its own. */
    private static List<Outage> outagesOf(Incident incident, String node) {
        return incident.outages().stream()
                .filter(one -> one.from().equals(node) || !incident.subjects().contains(one.from())).toList();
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
