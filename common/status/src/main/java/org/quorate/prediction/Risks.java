package org.quorate.prediction;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Health;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.health.Severity;
import org.quorate.health.Survey;
import org.quorate.system.ChildProcess;

/** The problems that the failure of one member would cause; also the known ones, on their way to the predictor. */
public record Risks(List<HealthProblem> problems) {
    /** No failure has been predicted, or none would do harm. */
    public static final Risks NONE = new Risks(List.of());

    /** A prediction that has begun before the status is known. */
    public static final class Begun implements AutoCloseable {
        private Optional<PredictorProcess.Running> running = Optional.empty();
        private String failure = "";

        /** Starts the program. */
        public Begun(PredictorProcess predictor) {
            try {
                running = Optional.of(predictor.beginRisks());
            } catch (IOException failed) {
                failure = failed.getMessage();
            }
        }

        /** The risks of a cluster; none unless they {@linkplain Risks#arePredictable are predictable}. */
        public Risks of(ClusterStatus status) {
            try {
                return !arePredictable(status) ? NONE : running.orElseThrow(() -> new IOException(failure))
                        .answer(new Risks(status.evidence().findings()), Risks.class);
            } catch (IOException failed) {
                return new Risks(List.of(ProblemKind.UNPREDICTED.ofCluster().because(failed.getMessage())));
            }
        }

        @Override
        public void close() {
            running.map(PredictorProcess.Running::child).filter(child -> child.process().isAlive())
                    .ifPresent(ChildProcess::kill);
        }
    }

    /** Predicts the failure of each member of a cluster. */
    public static Risks of(ClusterStatus status, PredictorProcess predictor) {
        try (var begun = new Begun(predictor)) {
            return begun.of(status);
        }
    }

    /** Whether there are quorum, a second node and all probes, and no daemon would keep the predictor waiting. */
    public static boolean arePredictable(ClusterStatus status) {
        return status.quorum().quorate() && status.nodes().size() > 1 && status.evidence().findings().stream()
                .noneMatch(one -> one.is(ProblemKind.UNCHECKED)
                        || one.is(ProblemKind.DAEMON_HANGS) && one.subject().equals(status.node()));
    }

    /** The status with these problems. A missing prediction matters only if the verdict would be well otherwise. */
    public ClusterStatus addedTo(ClusterStatus status) {
        var parts = problems.stream().map(one -> one.seenBy(status.node()))
                .collect(Collectors.partitioningBy(one -> one.is(ProblemKind.UNPREDICTED, ProblemKind.PREDICTING)));
        var judged = status.with(parts.get(false));
        return parts.get(true).isEmpty() || Health.of(Survey.local(judged)).worst() != Severity.NOTICE ? judged
                : judged.with(parts.get(true));
    }
}
