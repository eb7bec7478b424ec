package org.quorate.prediction.program;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.LeadingNumber;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.prediction.Fate;
import org.quorate.prediction.Outcome;
import org.quorate.prediction.Prediction;
import org.quorate.prediction.Remark;
import org.quorate.prediction.Scenario;
import org.quorate.prediction.model.ServiceModel;
import org.quorate.votes.QuorumModel;

/** The predictions for the failure of each member, as problems of the verdict. This only chooses their words. */
public final class Readiness {
    private final Observation seen;
    /** The restricted failover domain of each service that has one. */
    private final Map<String, String> domains;

    private Readiness(Observation seen) {
        this.seen = seen;
        var restricted = seen.config().root().children("rm").flatMap(rm -> rm.children("failoverdomains"))
                .flatMap(all -> all.children("failoverdomain"))
                .filter(domain -> LeadingNumber.of(domain.attribute("restricted", "0")) != 0)
                .map(domain -> domain.attribute("name", "")).collect(Collectors.toSet());
        domains = new HashMap<>();
        ServiceSettings.allOf(seen.config().root())
                .forEach((service, own) -> domains.put(service, own.definition().attribute("domain", "")));
        domains.values().retainAll(restricted);
    }

    /** The problems; {@code services} is empty if nothing is known of them. */
    public static List<HealthProblem> of(Observation seen, QuorumModel quorum,
            Optional<Function<ServiceModel.Loss, List<Outcome>>> services) {
        var predictor = new ClusterPredictor(seen, quorum);
        var predictions = seen.epoch().names().parallelStream()
                .map(node -> predictor.predict(new Scenario(List.of(node.name()), false, false), services)).toList();
        var problems = new ArrayList<HealthProblem>();
        seen.config().nodeNames().forEach(node -> predictor.lackOfFencing(node).ifPresent(why -> problems.add(
                (why == Remark.NO_METHOD ? ProblemKind.NO_FENCING : ProblemKind.STORAGE_FENCING_ONLY).ofNode(node))));
        // A member that cannot store its record is the cause, and has a problem of its own.
        nodesOf(predictions, one -> !one.votes().quorate() && !one.notes().contains(Remark.CANNOT_RECORD.text()))
                .ifPresent(nodes -> problems.add(ProblemKind.NO_SPARE_VOTE.ofCluster(nodes)));
        nodesOf(predictions, one -> one.services().stream().anyMatch(outcome -> outcome.is(Fate.UNKNOWN)
                        && !outcome.isFor(Remark.UNSETTLED)))
                .ifPresent(nodes -> problems.add(ProblemKind.UNPREDICTABLE.ofCluster(nodes)));
        predictions.stream().flatMap(one -> one.services().stream()).filter(one -> one.isFor(Remark.UNSETTLED))
                .findFirst().ifPresent(one -> problems.add(ProblemKind.UNPREDICTED.ofCluster().because(one.detail())));
        if (services.isEmpty()) {
            problems.add(ProblemKind.UNPREDICTED.ofCluster().because(Remark.NO_RGMANAGER.text()));
        }
        var readiness = new Readiness(seen);
        predictions.forEach(one -> problems.addAll(readiness.ofServices(one)));
        return problems;
    }

    private static Optional<String> nodesOf(List<Prediction> predictions, Predicate<Prediction> which) {
        return Optional.of(predictions.stream().filter(which).map(Readiness::failed).collect(Collectors.joining(", ")))
                .filter(names -> !names.isEmpty());
    }

    private static String failed(Prediction prediction) {
        return prediction.scenario().nodes().getFirst();
    }

    /** Root causes only: quorum, fencing and the orders that hold have problems of their own, and dependents follow. */
    private List<HealthProblem> ofServices(Prediction prediction) {
        var lost = prediction.services().stream().filter(Outcome::goesDown).toList();
        var causes = lost.stream().filter(one -> !one.isFor(Remark.DEPENDENCY)).toList();
        return (causes.isEmpty() ? lost : causes).stream()
                .filter(one -> !one.isFor(Remark.NO_QUORUM, Remark.FROZEN, Remark.HANDS_OFF, Remark.LOCKED)
                        && !(one.is(Fate.WAITS) && !prediction.unfenced().isEmpty()))
                .map(one -> problem(one, failed(prediction))).toList();
    }

    private HealthProblem problem(Outcome outcome, String node) {
        String service = outcome.service();
        var lacking = seen.origin().lacking().getOrDefault(service, List.of()).stream()
                .filter(other -> !other.equals(node)).toList();
        if (outcome.from().equals(node)) {
            if (outcome.isFor(Remark.NO_PRIMARY)) {
                return ProblemKind.NO_FIT_REPLICA.ofService(service, node);
            } else if (outcome.isFor(Remark.NOT_STARTED) && !lacking.isEmpty()) {
                return ProblemKind.NO_READY_NODE.ofService(service, node, String.join(", ", lacking));
            } else if (outcome.isFor(Remark.NO_NODE) && domains.containsKey(service)) {
                return ProblemKind.NO_SECOND_NODE.ofService(service, node, domains.get(service))
                        .because(outcome.detail());
            }
        }
        return ProblemKind.NO_FAILOVER.ofService(service, node)
                .because((outcome.reason() + " " + outcome.detail()).strip());
    }
}
