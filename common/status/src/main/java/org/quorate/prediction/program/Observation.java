package org.quorate.prediction.program;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.config.ClusterConfig;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.prediction.model.ServiceModel;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.Epoch;

/**
 * The facts from which a prediction starts.
 *
 * @param status cmand's; empty if the prediction is offline
 * @param records cmand's voting records
 * @param findings the results of the members' own checks
 */
public record Observation(ServiceModel.Origin origin, Optional<CmanReply.Status> status, String records,
        List<HealthProblem> findings) {
    static Observation offline(ClusterConfig config) {
        return new Observation(new ServiceModel.Origin(config, Optional.empty(), Optional.empty(), Map.of()),
                Optional.empty(), "", List.of());
    }

    /** By service, the nodes on which a probe has found that it could not start. */
    public static Map<String, List<String>> lacking(List<HealthProblem> findings) {
        return findings.stream()
                .filter(one -> one.is(ProblemKind.NODE_LACKS, ProblemKind.SCRIPT_UNUSABLE, ProblemKind.NO_NETWORK))
                .collect(Collectors.groupingBy(HealthProblem::subject, TreeMap::new, Collectors.collectingAndThen(
                        Collectors.mapping(HealthProblem::node, Collectors.toCollection(TreeSet::new)),
                        List::copyOf)));
    }

    /** Whether a prediction can depend on a problem. */
    static boolean bearsOnPredictions(HealthProblem problem) {
        return !lacking(List.of(problem)).isEmpty()
                || problem.is(ProblemKind.STATE_READ_ONLY, ProblemKind.FENCE_DEVICE_FAILS, ProblemKind.WRONG_PLUG,
                        ProblemKind.NOT_UNFENCED);
    }

    /** This observation with these results of the probes. */
    Observation with(List<HealthProblem> found) {
        return new Observation(new ServiceModel.Origin(origin.config(), origin.snapshot(), origin.draft(),
                lacking(found)), status, records, found);
    }

    /** The nodes whose cmand would exit at the next change of membership. */
    List<String> unableToRecord() {
        return findings.stream().filter(one -> one.is(ProblemKind.STATE_READ_ONLY)).map(HealthProblem::subject)
                .toList();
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
