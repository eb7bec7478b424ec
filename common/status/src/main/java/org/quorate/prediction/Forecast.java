package org.quorate.prediction;

import java.util.List;
import org.quorate.votes.PredictionVotes;

/**
 * The answer to a {@link Question}.
 *
 * @param seenBy                the node from whose view it starts; empty if it is offline
 * @param votes                 before any failure
 * @param spareNodes            how many members may fail at once, whichever they are; -1 without quorum
 * @param spareNodesWithoutDisk the same if the quorum disk fails too
 * @param predictions           one for each scenario, in their order
 */
public record Forecast(String seenBy, PredictionVotes votes, int spareNodes,
        int spareNodesWithoutDisk, List<Prediction> predictions) {}
