package org.quorate.conga.luci;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.quorate.conga.editor.DraftApi;
import org.quorate.conga.editor.PredictionApi;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.node.Impact;
import org.quorate.conga.node.Predictions;
import org.quorate.conga.security.Permission;
import org.quorate.health.ClusterStatus;
import org.quorate.prediction.Forecast;
import org.quorate.prediction.Plan;
import org.quorate.prediction.Question;

/** The routes that ask a node of a cluster where services can run, and would. */
final class ClusterPredictions {
    ClusterPredictions(Router<Permission> router, Clusters clusters) {
        new PredictionApi(router, call -> clusters.of(call).target(), (call, asked) -> ask(clusters.of(call), asked));
        router.add("GET", DraftApi.CLUSTER + "/places", Permission.VIEW, call -> places(clusters.of(call)))
                .summary("The nodes that can take each service now").returns(Predictions.Places[].class);
        router.add("GET", DraftApi.CLUSTER + "/effect", Permission.VIEW, call -> effect(clusters.of(call), call))
                .summary("Predict the effect of an action on services or of maintenance")
                .query("action", "subjects", "target").returns(Impact.class);
    }

    private static Impact effect(Cluster cluster, Exchange call) throws IOException {
        var action = Plan.Action.named(call.parameter("action")).orElseThrow(() -> ApiException.invalid(
                "action must be one that stops, starts or moves a service, or maintenance-on or maintenance-off"));
        var status = cluster.state().status();
        var known = action.isMaintenance() ? status.nodes().stream().map(ClusterStatus.Node::name).toList()
                : status.services().stream().map(ClusterStatus.Service::name).toList();
        var steps = new ArrayList<Plan.Step>();
        for (String subject : new LinkedHashSet<>(List.of(call.parameter("subjects").split(",")))) {
            if (!known.contains(subject)) {
                throw ApiException.notFound((action.isMaintenance() ? "node " : "service ") + subject);
            }
            steps.add(action.isMaintenance() ? new Plan.Step(action, "", subject)
                    : new Plan.Step(action, subject, call.parameter("target")));
        }
        return cluster.any().send("POST", "effect", new Predictions.Steps(steps), Impact.class);
    }

    private static Forecast ask(Cluster cluster, Question asked) throws IOException {
        return cluster.any().send("POST", "what-if", new Question(asked.scenarios(), asked.draft(),
                !cluster.state().status().member(), asked.votesOnly()), Forecast.class);
    }

    private static List<Predictions.Places> places(Cluster cluster) throws IOException {
        return cluster.state().status().servicesKnown()
                ? List.of(cluster.any().get("places", Predictions.Places[].class)) : List.of();
    }
}
