package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.util.Optional;
import org.quorate.health.HealthProblem;
import org.quorate.protocol.rgmanager.OrderClient;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.tools.admin.change.ActiveConfig;

/** The copies of services on the node of a step. A package may start its program when it is upgraded. */
record StrayCopies(StepContext context) {
    /** Stops them, and says what was found and what has become of it; empty if there was none. */
    Optional<String> end() throws IOException {
        String node = context.step().node();
        var found = context.wellness().copiesOn(node);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        int id = context.active().node(node).id();
        String refusal = "";
        for (String service : found.stream().map(HealthProblem::subject).distinct().toList()) {
            String why = new OrderClient(context.paths(), ActiveConfig.PROGRAM)
                    .give(new ServiceOrder.EndCopy(ServiceName.parse(service), id)).why();
            refusal = why.isEmpty() ? refusal : " (" + why + ")";
        }
        var left = context.wellness().copiesOn(node);
        return Optional.of(left.isEmpty() ? found.getFirst().title() + "; the cluster has ended that copy"
                : left.getFirst().title() + "; end it there at once, since the cluster could not" + refusal);
    }

    /** Stops them, and fails if there was one, because the same would happen on the next node. */
    void requireNone() throws IOException {
        var ended = end();
        if (ended.isPresent()) {
            throw new IOException(ended.get());
        }
    }
}
