package org.quorate.conga.client;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.quorate.conga.command.CommandOrder;
import org.quorate.conga.command.OwnPart;
import org.quorate.conga.command.QuorateCall;
import org.quorate.conga.command.Verb;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.node.Operation;
import org.quorate.conga.node.Task;

/**
 * The phases of {@code quorate start} or {@code quorate stop} on several nodes. Each node takes its {@link OwnPart}, so
 * the steps are those of the command.
 *
 * @param word {@code start} or {@code stop}
 * @param by   the user who asks
 */
public record JointPhases(SequencedMap<String, RicciClient> nodes, String word, String by) {
    /** Waits for all phases but the last, and returns the tasks of that. The first failure ends it. */
    public List<Task> run() throws IOException {
        Map<String, Task> tasks = Map.of();
        for (int phase = 1; !nodes.isEmpty() && phase <= phases(); phase++) {
            finish(tasks);
            tasks = begin(phase);
        }
        return List.copyOf(tasks.values());
    }

    /** Takes one phase to its end on all nodes. */
    public void take(int phase) throws IOException {
        finish(begin(phase));
    }

    /** The action that stands in for a node's part while its ricci is older than release 0.6.0. */
    public static Operation inPlaceOf(OwnPart part) {
        var call = part.order().call();
        return call.verb() == Verb.START ? new Operation("join", call.node(), "")
                : part.phase() == 1 ? new Operation("daemon-stop", "rgmanager", "")
                : new Operation("leave", call.node(), "");
    }

    private Map<String, Task> begin(int phase) throws IOException {
        var tasks = new LinkedHashMap<String, Task>();
        var older = new LinkedHashMap<String, OwnPart>();
        for (String node : nodes.keySet()) {
            var part = new OwnPart(new CommandOrder(callOn(node), by), phase, List.copyOf(nodes.keySet()));
            begin(node, part).ifPresentOrElse(task -> tasks.put(node, task), () -> older.put(node, part));
        }
        if (!older.isEmpty() && phase < phases()) {
            // The newer nodes end all rgmanagers at one moment. An older one that went first would move its services
            // to them. In a start, it takes all steps at once, and would fence those that are late.
            finish(tasks);
            tasks.clear();
        }
        for (var one : older.entrySet()) {
            tasks.put(one.getKey(), nodes.get(one.getKey()).start(inPlaceOf(one.getValue()), by));
        }
        return tasks;
    }

    /** The task of a node's part; empty if its ricci is too old for that. */
    private Optional<Task> begin(String node, OwnPart part) throws IOException {
        try {
            return Optional.of(nodes.get(node).send("POST", "commands/own-part", part, Task.class));
        } catch (ApiException refused) {
            if (refused.status() != 404) {
                throw refused;
            }
            return Optional.empty();
        }
    }

    private void finish(Map<String, Task> tasks) throws IOException {
        for (var one : tasks.entrySet()) {
            nodes.get(one.getKey()).finish(one.getValue()).requireSuccess();
        }
    }

    private int phases() {
        return OwnPart.phasesOf(callOn(nodes.firstEntry().getKey()).verb());
    }

    private QuorateCall callOn(String node) {
        return new QuorateCall(List.of(word, node), false, false);
    }
}
