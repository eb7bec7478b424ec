package org.quorate.tools.admin.node;

import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import org.quorate.config.ClusterConfig;
import org.quorate.health.ClusterStatus;
import org.quorate.prediction.NodePlan;
import org.quorate.prediction.Plan;
import org.quorate.prediction.PredictorProcess;
import org.quorate.prediction.Preview;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.tools.admin.change.Probing;
import org.quorate.tools.admin.remote.NodeStates;
import org.quorate.tools.admin.remote.NodeSteps;
import org.quorate.wording.Wording;

/** The predicted effects of starting and stopping nodes. A node without rgmanager has a member predict them. */
record NodeEffects(Paths paths, ClusterConfig config, NodeSteps steps) {
    /** The effect of a plan on the cluster of which this node is a member. */
    Effect here(NodePlan plan) {
        return new Probing(paths).beforeMoves().and(of(plan, predict(plan)));
    }

    /** The effect when a node joins this node's cluster after an update. */
    Effect ofJoin(String node, Plan update) {
        return unforced(predict(new NodePlan(List.of(), update, List.of(node), false)));
    }

    /**
     * The effect of a start. That is how a cluster is repaired, so it is no objection that it is unknown.
     *
     * @param files the cluster.conf of each node, as far as it is known
     */
    Effect ofStart(List<String> nodes, SortedMap<String, byte[]> files, ClusterStatus status) {
        var plan = NodePlan.start(nodes, false);
        if (status.servicesKnown()) {
            return unforced(predict(plan));
        }
        var others = NodeStates.of(config.nodeNames().stream().filter(node -> !nodes.contains(node)).toList(), steps);
        if (!others.managing().isEmpty()) {
            return unforced(predictOn(others.managing().getFirst(), plan));
        } else if (!others.foreign().isEmpty()) {
            return Effect.NONE.risking(Key.FOREIGN_NODE, others.unreached().get(others.foreign().getFirst())
                    + ". A cluster that starts without it may fence it");
        } else if (!others.unreached().isEmpty()) {
            return unforced(Preview.unknown("ssh does not reach " + String.join(", ", others.unreached().keySet())));
        } else if (!others.members().isEmpty()) {
            return unforced(Preview.unknown("rgmanager runs on no member"));
        }
        return unforced(NewerFile.among(files, config).map(file -> Preview.unknown(file.inPlaceOf(config)))
                .orElseGet(() -> predict(NodePlan.start(nodes, true))));
    }

    /** The effect of a stop. One of all nodes is meant to end quorum and the services. */
    Effect ofStop(NodeStates nodes, boolean all, ClusterStatus status) {
        var plan = NodePlan.stop(nodes.members());
        if (!all && nodes.managing().isEmpty() && !status.servicesKnown()) {
            // Nodes without rgmanager have no service to give up, so only their votes matter.
            return predict(plan).votes().stream().map(Effect::of).findFirst().orElseGet(() -> here(plan));
        }
        var predictor = nodes.managing().stream().findFirst().filter(_ -> !status.servicesKnown());
        if (!all && predictor.isEmpty()) {
            return here(plan);
        }
        var preview = predictor.map(node -> predictOn(node, plan)).orElseGet(() -> predict(plan));
        return all ? unforced(preview).meaningToStop(_ -> true) : of(plan, preview);
    }

    private Effect of(NodePlan plan, Preview preview) {
        var effect = Effect.of(preview, config);
        return plan.stopping().isEmpty() ? effect
                : preview.votes().stream().map(Effect::of).reduce(effect, Effect::and);
    }

    /** Without a prediction, any service may be interrupted. */
    private Effect unforced(Preview preview) {
        return preview.unknown().isEmpty() ? Effect.of(preview, config) : new Effect(
                List.of("Note: the effect on the services is unknown, because " + preview.unknown()),
                new Names(config.root()).serviceElements().map(service ->
                        new Effect.Service(Names.nameOf(service).text(), true, false, List.of())).toList(), List.of());
    }

    private Preview predict(NodePlan plan) {
        return new PredictorProcess(paths, PredictorProcess.PATIENT).in(Wording.QUORATE).preview(plan);
    }

    private Preview predictOn(String node, NodePlan plan) {
        var result = steps.runOn(List.of(node), "nice /" + PredictorProcess.INSTALLED + " "
                + PredictorProcess.PATIENT.toSeconds() + " " + PredictorProcess.NODES, PredictorProcess.encode(plan))
                .getFirst().getValue();
        var unknown = Preview.unknown(node + " gave no prediction; it may lack quorum");
        try {
            var preview = result.success() ? PredictorProcess.decode(result.out(), Preview.class) : unknown;
            return Wording.QUORATE.all(Preview.class, preview);
        } catch (IOException unreadable) {
            return unknown;
        }
    }
}
