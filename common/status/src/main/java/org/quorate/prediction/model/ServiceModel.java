package org.quorate.prediction.model;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.config.ClusterConfig;
import org.quorate.margin.Limit;
import org.quorate.margin.Timed;
import org.quorate.prediction.NodePlan;
import org.quorate.prediction.Outcome;
import org.quorate.prediction.Plan;
import org.quorate.prediction.Preview;
import org.quorate.protocol.ccs.DraftProbe;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.system.Paths;
import org.quorate.votes.PredictionVotes;

/** rgmanager's decisions, applied to clusters that are only supposed. */
public interface ServiceModel {
    /**
     * The state before the failure.
     *
     * @param snapshot from a running rgmanager; without one, all nodes start
     * @param draft    is applied first
     * @param lacking  by service, the nodes that lack something that it needs
     * @param lackingForDraft the same by the definitions of the draft, as far as it was tested
     * @param probes   of the resources that the draft adds
     */
    record Origin(ClusterConfig config, Optional<RgReply.Snapshot> snapshot, Optional<ClusterConfig> draft,
            Map<String, List<String>> lacking, Map<String, List<String>> lackingForDraft, List<DraftProbe> probes) {
        /** One without a tested draft. */
        public Origin(ClusterConfig config, Optional<RgReply.Snapshot> snapshot, Optional<ClusterConfig> draft,
                Map<String, List<String>> lacking) {
            this(config, snapshot, draft, lacking, Map.of(), List.of());
        }

        /** The same with the results of the draft's tests. */
        public Origin tested(Plan plan) {
            return new Origin(config, snapshot, draft, lacking, plan.lacking(), plan.probes());
        }
    }

    /** A failure or a shutdown of nodes, with what cmand and fenced make of it. */
    record Loss(List<String> nodes, List<String> unfenced, boolean quorate, boolean clean) {}

    /** The outcomes of any loss, by the agents that are installed below these paths. Any thread may ask. */
    Function<Loss, List<Outcome>> from(Origin origin, Paths paths) throws IOException, InterruptedException;

    /** Probes on this machine, which is the named node, the resources that a draft adds. */
    List<DraftProbe> probe(String node, ClusterConfig active, ClusterConfig draft, Paths paths)
            throws IOException, InterruptedException;

    /** The time limits that a configuration puts on these calls of agents. */
    List<Limit> limits(ClusterConfig config, List<Timed> calls, Paths paths) throws IOException, InterruptedException;

    /** The effect of the origin's draft, and then of these orders. It has no votes. */
    Preview effect(Origin origin, List<Plan.Step> orders, Paths paths) throws IOException, InterruptedException;

    /**
     * The effect of starting and stopping nodes; the origin has the plan's draft.
     *
     * @param votes after the stops, or after a cold start
     */
    Preview effect(Origin origin, NodePlan plan, PredictionVotes votes, Paths paths)
            throws IOException, InterruptedException;
}
