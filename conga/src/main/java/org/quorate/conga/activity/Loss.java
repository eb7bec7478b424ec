package org.quorate.conga.activity;

import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import org.quorate.event.EventKinds;
import org.quorate.event.incident.Incident;
import org.quorate.event.loss.Cause;
import org.quorate.event.loss.NodeLoss;

/**
 * Why a node was lost, as {@code quorate node why} says it. Its texts are constant, so any reader may see them.
 *
 * @param possible  the other causes that the evidence does not rule out
 * @param basis     names the reasoning, for translations
 * @param evidence  indexes in the events of its incident
 */
public record Loss(String node, String cause, List<String> possible, String basis, String reasoning,
        List<Integer> evidence, List<Advice> advice) {
    /** Something to do, by its name and in English. */
    public record Advice(String kind, String text) {}

    static Loss of(Incident incident, String node) {
        var loss = NodeLoss.of(incident, node);
        var evidence = new HashSet<>(loss.evidence());
        return new Loss(node, loss.cause().word(), loss.basis().possible().stream().map(Cause::word).toList(),
                EventKinds.nameOf(loss.basis()), loss.basis().text(), IntStream.range(0, incident.events().size())
                        .filter(at -> evidence.contains(incident.events().get(at))).boxed().toList(),
                loss.advice().stream().map(one -> new Advice(EventKinds.nameOf(one), one.text(node))).toList());
    }
}
