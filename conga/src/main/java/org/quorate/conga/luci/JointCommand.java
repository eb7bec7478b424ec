package org.quorate.conga.luci;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import org.quorate.conga.client.JointPhases;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.command.OwnPart;
import org.quorate.conga.command.QuorateCall;
import org.quorate.conga.command.Verb;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.node.Task;

/**
 * {@code quorate start} or {@code quorate stop}, carried out by several nodes together, in {@link JointPhases}.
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
        var clients = new LinkedHashMap<String, RicciClient>();
        nodes.forEach(node -> clients.put(node, cluster.on(node)));
        return new JointPhases(clients, word, by).run();
    }
}
