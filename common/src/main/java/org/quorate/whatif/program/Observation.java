package org.quorate.whatif.program;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.api.cman.CmanReply;
import org.quorate.api.cman.Epoch;
import org.quorate.config.ClusterConfig;
import org.quorate.health.HealthProblem;
import org.quorate.whatif.model.ServiceModel;

/**
 * The facts from which a prediction starts.
 *
 * @param status cmand's; empty if the prediction is offline
 * @param records cmand's voting records
 * @param findings the results of the members' own checks
 */
record Observation(ServiceModel.Origin origin, Optional<CmanReply.Status> status, String records,
        List<HealthProblem> findings) {
    static Observation offline(ClusterConfig config) {
        return new Observation(new ServiceModel.Origin(config, Optional.empty(), Optional.empty(), Map.of()),
                Optional.empty(), "", List.of());
    }

    /** The configuration at the time of the failure. */
    ClusterConfig config() {
        return origin.draft().orElse(origin.config());
    }

    boolean knowsServices() {
        return status.isEmpty() || origin.snapshot().isPresent();
    }

    Epoch epoch() {
        return status.map(CmanReply.Status::present).orElse(Epoch.NONE);
    }
}
