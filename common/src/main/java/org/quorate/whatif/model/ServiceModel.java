package org.quorate.whatif.model;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.api.rgmanager.RgReply;
import org.quorate.config.ClusterConfig;
import org.quorate.system.Paths;
import org.quorate.whatif.Outcome;
import org.quorate.whatif.Plan;
import org.quorate.whatif.Preview;

/** rgmanager's decisions, applied to clusters that are only supposed. */
public interface ServiceModel {
    /**
     * The state before the failure.
     *
     * @param snapshot from a running rgmanager; without one, all nodes start
     * @param draft    is applied first
     * @param lacking  by service, the nodes that lack something that it needs
     * @param lackingForDraft the same by the definitions of the draft, as far as it was tested
     */
    record Origin(ClusterConfig config, Optional<RgReply.Snapshot> snapshot, Optional<ClusterConfig> draft,
            Map<String, List<String>> lacking, Map<String, List<String>> lackingForDraft) {
        /** One without a tested draft. */
        public Origin(ClusterConfig config, Optional<RgReply.Snapshot> snapshot, Optional<ClusterConfig> draft,
                Map<String, List<String>> lacking) {
            this(config, snapshot, draft, lacking, Map.of());
        }

        /** The same with the results of the draft's tests. */
        public Origin tested(Map<String, List<String>> found) {
            return new Origin(config, snapshot, draft, lacking, found);
        }
    }

    /**
     * A failure or a clean leave of nodes, with what cmand and fenced make of it.
     *
     * @param daemonsOnly whether the machines stay on after a clean leave
     */
    record Loss(List<String> nodes, List<String> unfenced, boolean quorate, boolean clean, boolean daemonsOnly) {
        /** A loss after which the machines are off. */
        public Loss(List<String> nodes, List<String> unfenced, boolean quorate, boolean clean) {
            this(nodes, unfenced, quorate, clean, false);
        }

        /** The same if the machines stay on. A node that fails is off in any case. */
        public Loss ofDaemons() {
            return new Loss(nodes, unfenced, quorate, clean, clean);
        }
    }

    /** The outcomes of any loss, by the agents that are installed below these paths. Any thread may ask. */
    Function<Loss, List<Outcome>> from(Origin origin, Paths paths) throws IOException, InterruptedException;

    /** The effect of the origin's draft, and then of these orders. It has no votes. */
    Preview effect(Origin origin, List<Plan.Step> orders, Paths paths) throws IOException, InterruptedException;
}
