package org.quorate.conga.luci;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.conga.command.CommandOrder;
import org.quorate.conga.command.OwnPart;
import org.quorate.conga.command.QuorateCall;
import org.quorate.conga.command.Verb;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.node.Task;

/**
 * {@code quorate start} or {@code quorate stop}, carried out by several nodes together. Each node takes its
 * {@link OwnPart}, so the steps are those of the command.
 *
 * @param word {@code start} or {@code stop}
 * @param by   the console's user
 */
record JointCommand(Cluster cluster, String word, List<String> nodes, String by) {
    /** The command for the nodes that a call means. It is refused if the console cannot reach one that must act. */
    static JointCommand of(Cluster cluster, QuorateCall call, String by) throws IOException {
        if (OwnPart.phasesOf(call.verb()) == 0) {
            throw ApiException.invalid("this route takes only start and stop");
        }
        boolean all = call.nodes().isEmpty();
        var meant = all ? cluster.target().current().nodeNames() : call.nodes();
        var reachable = cluster.reachable();
        var status = cluster.state().status().view();
        for (String node : meant) {
            boolean absent = all && call.verb() == Verb.STOP && !status.has(node);
            if (!reachable.contains(node) && !absent) {
                throw ApiException.conflict("the console does not reach " + node
                        + "; connect it under Nodes, or name the other nodes");
            }
        }
        return new JointCommand(cluster, call.command().getFirst(),
                meant.stream().filter(reachable::contains).distinct().toList(), by);
    }

    /** Waits for all phases but the last, and returns the tasks of that. */
    List<Task> run() throws IOException {
        int phases = nodes.isEmpty() ? 0 : OwnPart.phasesOf(callOn(nodes.getFirst()).verb());
        var tasks = new LinkedHashMap<String, Task>();
        for (int phase = 1; phase <= phases; phase++) {
            finish(tasks);
            var older = new LinkedHashMap<String, OwnPart>();
            for (String node : nodes) {
                var part = new OwnPart(new CommandOrder(callOn(node), by), phase, nodes);
                begin(node, part).ifPresentOrElse(task -> tasks.put(node, task), () -> older.put(node, part));
            }
            if (phase < phases && !older.isEmpty()) {
                // The newer nodes end all rgmanagers at one moment. An older one that went first would move its
                // services to them. In a start, it takes all steps at once, and would fence those that are late.
                finish(tasks);
            }
            for (var one : older.entrySet()) {
                tasks.put(one.getKey(), cluster.on(one.getKey()).start(ClassicAction.inPlaceOf(one.getValue()), by));
            }
        }
        return List.copyOf(tasks.values());
    }

    /** Waits until these tasks of nodes have succeeded, and forgets them. */
    private void finish(Map<String, Task> tasks) throws IOException {
        for (var one : tasks.entrySet()) {
            cluster.on(one.getKey()).finish(one.getValue()).requireSuccess();
        }
        tasks.clear();
    }

    /** The task of a node's part; empty if its ricci is too old for that. */
    private Optional<Task> begin(String node, OwnPart part) throws IOException {
        try {
            return Optional.of(cluster.on(node).send("POST", "commands/own-part", part, Task.class));
        } catch (ApiException refused) {
            if (refused.status() != 404) {
                throw refused;
            }
            return Optional.empty();
        }
    }

    private QuorateCall callOn(String node) {
        return new QuorateCall(List.of(word, node), false, false);
    }
}
