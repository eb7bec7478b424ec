package org.quorate.rgmanager.prediction;

import java.util.ArrayList;
import java.util.List;
import org.quorate.prediction.Preview;
import org.quorate.prediction.Supervision;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.rgmanager.core.attribute.StoredAttributes;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.votes.PredictionVotes;

/**
 * The services after the start of a cluster in which no rgmanager runs.
 *
 * @param stored this node's copy of the orders and other stored values
 */
public record ColdStartPreview(ServiceConfiguration configuration, StoredAttributes stored) {
    /** Predicts the start of these nodes. It names no owners, which depend on the order in which the nodes join. */
    public Preview of(List<String> nodes, PredictionVotes votes) {
        if (!votes.quorate()) {
            return new Preview(List.of(votes), List.of(), List.of("no service starts until more nodes do, since quorum"
                    + " needs " + votes.needed() + " votes and these have " + votes.present()), "");
        }
        var cluster = new PredictionRun(configuration, ManagerSnapshot.NONE, OldDefinitions.NONE, 0);
        cluster.join(NodePreview.ids(nodes, configuration), stored);
        cluster.recordKeepers();
        if (!cluster.scripts().isEmpty()) {
            return Preview.unknown("event scripts would decide: " + String.join(", ", cluster.scripts()));
        }
        var paused = Pauses.in(cluster).all().stream().filter(pause -> pause.part() != Supervision.Part.RESOURCE)
                .map(Supervision::service).toList();
        var starts = new ArrayList<ServiceChange>();
        var remarks = new ArrayList<String>();
        Position.allIn(cluster).forEach((service, end) -> {
            if (end.runs()) {
                starts.add(new ServiceChange(service, ServiceChange.Kind.RESTARTED, 0, "it starts", List.of()));
            } else {
                remarks.add(service + (paused.contains(service) ? " stays paused." : end.obstacle()
                        .map(why -> " stays down. " + why.marked()).orElse(" stays stopped.")));
            }
        });
        return new Preview(List.of(votes), starts, remarks, "");
    }
}
