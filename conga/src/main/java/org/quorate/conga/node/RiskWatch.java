package org.quorate.conga.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.quorate.health.ClusterStatus;
import org.quorate.health.ProblemKind;
import org.quorate.prediction.Risks;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/**
 * The predicted failures for a status that is read all the time. A prediction costs a Java process, so it is renewed in
 * the background, and the last one stands until then. It is not for several threads at a time.
 */
final class RiskWatch {
    /** A cluster that changes is left alone for this long. */
    private static final Duration QUIET = Duration.ofSeconds(1);
    /** No event announces a check's result or a ban, so a prediction is also renewed after this time. */
    private static final Duration OLDEST = Duration.ofSeconds(60);
    /** The pause after a prediction, as a multiple of the time that it took. */
    private static final int PAUSE = 2;
    private static final Risks PENDING = new Risks(List.of(ProblemKind.PREDICTING.ofCluster()));

    private final Function<ClusterStatus, Risks> predictor;
    private final Runnable changed;
    private final Clock clock;
    private CompletableFuture<Round> round = CompletableFuture.completedFuture(null);
    /** The newest round that has ended; null before the first. */
    private Round last;
    /** What the last status had of the facts that a prediction depends on, and since when. */
    private List<Object> facts = List.of();
    private Moment factsSince = Moment.START;

    private record Round(List<Object> facts, Risks risks, Moment began, Moment ended) {}

    RiskWatch(Function<ClusterStatus, Risks> predictor, Runnable changed, Clock clock) {
        this.predictor = predictor;
        this.changed = changed;
        this.clock = clock;
    }

    /** The status with the latest prediction. An {@code eager} reader begins one without waiting for quiet. */
    ClusterStatus judged(ClusterStatus status, boolean eager) {
        var now = clock.now();
        var present = factsOf(status);
        if (!present.equals(facts)) {
            facts = present;
            factsSince = now;
        }
        if (!Risks.arePredictable(status)) {
            return status;
        }
        if (round.isDone()) {
            last = round.join();
            if (last == null || isDue(now) && (eager || !now.isBefore(factsSince.plus(QUIET)))) {
                round = CompletableFuture.supplyAsync(
                        () -> new Round(present, predictor.apply(status), now, clock.now()),
                        task -> Thread.ofPlatform().daemon().name("risks").start(task));
                round.thenRun(changed);
            }
        }
        return (last == null ? PENDING : last.risks()).addedTo(status);
    }

    /** The prediction that is under way, or one that has ended. */
    CompletableFuture<?> pending() {
        return round.copy();
    }

    private boolean isDue(Moment now) {
        boolean failed = last.risks().problems().stream().anyMatch(one -> one.is(ProblemKind.UNPREDICTED));
        return !now.isBefore(last.ended().plus(last.began().until(last.ended()).multipliedBy(PAUSE)))
                && (failed || !last.facts().equals(facts) || !now.isBefore(last.ended().plus(OLDEST)));
    }

    private static List<Object> factsOf(ClusterStatus status) {
        return List.of(status.configVersion(), status.quorum(), status.nodes(), status.servicesKnown(), status.locked(),
                status.services(),
                status.instances().stream().map(one -> List.of(one.node(), one.state(), one.canTakeOver())).toList(),
                status.evidence().findings().stream().map(one -> List.of(one.kind(), one.names())).toList());
    }
}
