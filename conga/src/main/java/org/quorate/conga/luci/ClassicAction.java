package org.quorate.conga.luci;

import java.util.List;
import org.quorate.conga.command.CommandReport;
import org.quorate.conga.command.OwnPart;
import org.quorate.conga.command.QuorateCall;
import org.quorate.conga.command.Verb;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.node.NodeStatus;
import org.quorate.conga.node.Operation;

/** The action that stands in for a call of {@code quorate} while ricci is older than release 0.5.0. */
record ClassicAction(QuorateCall call, NodeStatus status) {
    /** The code of the refusal when no node can run a command. */
    static final String NO_COMMAND = "no-command";

    CommandReport preview() {
        String risk = OwnPart.phasesOf(call.verb()) > 0 && call.nodes().size() != 1
                ? "ricci is too old to predict this, so it runs without a prediction" : risk();
        return new CommandReport(CommandReport.REFUSED, risk, List.of(), List.of(), List.of(risk), List.of(),
                List.of());
    }

    /** The action, if the user has accepted that nothing checks it. */
    Operation forced() {
        if (!call.force()) {
            throw ApiException.conflict(risk() + "; upgrade the nodes, or force it");
        }
        return operation();
    }

    private String risk() {
        return "ricci is too old to run quorate, so its action '" + operation().line() + "' runs without a prediction";
    }

    private Operation operation() {
        // Without quorum, the other nodes may be the working cluster.
        if (call.verb() == Verb.NODE_FENCE && !status.quorum().quorate()) {
            throw ApiException.conflict("the console sees no quorum, so it fences no node");
        }
        String service = call.service();
        String action = switch (call.verb()) {
            case SERVICE_START -> "enable";
            case SERVICE_STOP -> "disable";
            case SERVICE_MOVE -> service.startsWith("vm:") && !call.node().isEmpty() ? "migrate" : "relocate";
            // The action would stop all instances at once.
            case SERVICE_RESTART ->
                status.instances().stream().anyMatch(one -> one.service().equals(service)) ? "" : "restart";
            case SERVICE_PAUSE -> "freeze";
            case SERVICE_RESUME -> "unfreeze";
            case NODE_DRAIN -> "maintenance-on";
            case NODE_RESUME -> "maintenance-off";
            case START -> call.nodes().size() == 1 ? "join" : "";
            case STOP -> call.node().isEmpty() ? "" : "leave";
            case SERVICE_UNLOCK -> "unlock";
            case NODE_FENCE -> "fence";
            case SERVICE_BAN, SERVICE_CLEAR, PAUSE, RESUME, CONFIG_APPLY -> "";
        };
        if (action.isEmpty() || !call.resource().isEmpty() || call.undoOnFailure()) {
            throw new ApiException(409, NO_COMMAND, "ricci is too old for this; upgrade a node, or use a shell");
        }
        return service.isEmpty() ? new Operation(action, call.node(), "") : new Operation(action, service, call.node());
    }
}
