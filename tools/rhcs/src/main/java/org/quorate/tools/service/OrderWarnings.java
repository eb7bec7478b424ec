package org.quorate.tools.service;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.prediction.Plan;
import org.quorate.prediction.PredictorProcess;
import org.quorate.prediction.Preview;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.system.Paths;

/** The warnings that {@code clusvcadm} prints before an order: what it does beyond what was asked for. */
public final class OrderWarnings {
    private OrderWarnings() {}

    /** The action of a request, if that can interrupt another service. */
    public static Optional<Plan.Action> actionOf(ServiceRequest request) {
        return Optional.ofNullable(Map.of(ServiceRequest.ENABLE, Plan.Action.ENABLE,
                ServiceRequest.DISABLE, Plan.Action.DISABLE, ServiceRequest.STOP_USER, Plan.Action.STOP,
                ServiceRequest.RESTART, Plan.Action.RESTART, ServiceRequest.RELOCATE, Plan.Action.RELOCATE,
                ServiceRequest.MIGRATE, Plan.Action.MIGRATE, ServiceRequest.UNFREEZE, Plan.Action.UNFREEZE)
                .get(request));
    }

    /** The lines; none if the order touches only its own service, or if nothing can be predicted. */
    public static List<String> of(Paths paths, Plan.Step order, List<CmanReply.Node> nodes) {
        var service = ServiceName.parse(order.service());
        if (order.action() != Plan.Action.BAN && !Ties.concern(paths, "clusvcadm", service::equals)) {
            return List.of();
        }
        boolean meantToStop = order.action() == Plan.Action.DISABLE || order.action() == Plan.Action.STOP;
        var changes = PredictorProcess.beforeAction(paths).preview(new Plan(new byte[0], List.of(order))).services();
        return EffectText.warnings(changes.stream().filter(one -> !one.service().equals(service)
                || Preview.strands(one) && !meantToStop), id -> nodes.stream().filter(node -> node.id() == id)
                .map(CmanReply.Node::name).findFirst().orElse("node " + id));
    }
}
