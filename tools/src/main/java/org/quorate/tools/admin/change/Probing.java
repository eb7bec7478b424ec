package org.quorate.tools.admin.change;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.quorate.api.rgmanager.OrderClient;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceOrder;
import org.quorate.api.rgmanager.ServiceResult;
import org.quorate.system.Paths;
import org.quorate.whatif.Plan;
import org.quorate.wire.RefusedException;

/** The probes of all members that a command asks for, so that it judges the machines as they are now. */
public record Probing(Paths paths) {
    /** Probes all services, and returns why that was not possible, if so. */
    public Optional<String> all() {
        return give(new ServiceOrder.Probe(List.of(), false));
    }

    /** Probes what these orders would start. If that fails, their preview has the older results. */
    void before(List<Plan.Step> orders) {
        var starts = orders.stream().filter(order -> order.action().mayStart()).toList();
        if (!starts.isEmpty()) {
            give(new ServiceOrder.Probe(starts.stream().anyMatch(order -> order.service().isEmpty()) ? List.of()
                    : starts.stream().map(order -> ServiceName.parse(order.service())).toList(),
                    starts.stream().anyMatch(order -> order.action().endsPause())));
        }
    }

    private Optional<String> give(ServiceOrder.Probe order) {
        try {
            var ended = new OrderClient(paths, ActiveConfig.PROGRAM).give(order);
            return Optional.of(ended.why()).filter(_ -> ended.result() != ServiceResult.SUCCESS);
        } catch (RefusedException tooOld) {
            return Optional.of(tooOld.getMessage());
        } catch (IOException missing) {
            return Optional.of("rgmanager does not answer on this node");
        }
    }
}
