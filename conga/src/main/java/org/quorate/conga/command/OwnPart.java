package org.quorate.conga.command;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.conga.http.ApiException;

/**
 * A request to ricci to take its node's part in a start or stop of several nodes. In a shell, {@code quorate} reaches
 * the other nodes by ssh. The console needs no ssh, because it has each node run the command's steps on itself.
 *
 * @param order the start or stop of the node that is asked
 * @param phase from 1 to {@link #phasesOf}; a phase ends on all nodes before the next begins
 * @param nodes all nodes that start or stop together
 */
public record OwnPart(CommandOrder order, int phase, List<String> nodes) {
    public OwnPart {
        nodes = List.copyOf(nodes);
        var call = order.call();
        if (phase < 1 || phase > phasesOf(call.verb()) || call.nodes().size() != 1 || !nodes.contains(call.node())) {
            throw ApiException.invalid("give a phase of the start or stop of one node, and all nodes that take part");
        }
        nodes.forEach(node -> ApiException.require(node, "(?!-)\\P{Cntrl}{1,255}",
                "a node's name has 1 to 255 printable characters and does not begin with -"));
    }

    /** The number of phases of a command, or 0 if nodes do not run it together. */
    public static int phasesOf(Verb verb) {
        return verb == Verb.START || verb == Verb.STOP ? 2 : 0;
    }

    /** The program and its arguments. The whole change has passed its prediction already, so the part is forced. */
    public List<String> arguments() {
        var call = order.call();
        var others = nodes.stream().filter(node -> !node.equals(call.node()));
        return Stream.of(Stream.of("quorate"), call.command().stream(), others,
                Stream.of("--own-part=" + phase, "--force", "--json")).flatMap(words -> words).toList();
    }
}
