package org.quorate.conga.client;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.quorate.conga.command.CommandOrder;
import org.quorate.conga.command.OwnPart;
import org.quorate.conga.command.QuorateCall;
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

    private Map<String, Task> begin(int phase) throws IOException {
        var tasks = new LinkedHashMap<String, Task>();
        for (var node : nodes.entrySet()) {
            var part = new OwnPart(new CommandOrder(callOn(node.getKey()), by), phase, List.copyOf(nodes.keySet()));
            tasks.put(node.getKey(), node.getValue().send("POST", "commands/own-part", part, Task.class));
        }
        return tasks;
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
