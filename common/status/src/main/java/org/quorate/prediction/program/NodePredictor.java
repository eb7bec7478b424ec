package org.quorate.prediction.program;

import java.io.IOException;
import java.util.List;
import org.quorate.config.ClusterConfig;
import org.quorate.prediction.NodePlan;
import org.quorate.prediction.Preview;
import org.quorate.prediction.model.ServiceModel;
import org.quorate.votes.QuorumModel;
import org.quorate.votes.Voters;

/** Counts the votes for a {@link NodePlan}, and has its effect on the services predicted. */
record NodePredictor(ObservationReader reader, QuorumModel quorum, ServiceModel services) {
    Preview preview(NodePlan plan) throws IOException, InterruptedException {
        if (plan.cold()) {
            var config = ClusterConfig.read(reader.paths().clusterConf()).toStart().orRefuse("cluster.conf");
            var absent = config.nodeNames().stream().filter(node -> !plan.starting().contains(node)).toList();
            return services.effect(Observation.offline(config).origin(), plan,
                    quorum.started(config).without(absent, false).votes(), reader.paths());
        }
        var seen = reader.read(plan.between());
        var voters = quorum.running(seen.origin().config(), seen.status().orElseThrow(), seen.records());
        for (String node : plan.stopping()) {
            voters = voters.left(node);
        }
        var failing = seen.unableToRecord().stream().filter(voters.members()::contains).toList();
        if (!failing.isEmpty()) {
            return unknown(voters, String.join(", ", failing) + " cannot store the voting record, and would fail");
        }
        return seen.knowsServices() ? services.effect(seen.origin(), plan, voters.votes(), reader.paths())
                : unknown(voters, "rgmanager does not answer on " + seen.status().orElseThrow().nodeName());
    }

    private static Preview unknown(Voters voters, String why) {
        return new Preview(List.of(voters.votes()), List.of(), List.of(), why);
    }
}
