package org.quorate.conga.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Evidence;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.prediction.Risks;
import org.quorate.time.Moment;

class RiskWatchTest {
    private static final HealthProblem RISK = ProblemKind.NO_FAILOVER.ofService("service:web", "n1");

    private final List<Integer> predicted = new CopyOnWriteArrayList<>();
    private volatile Moment now = Moment.START;
    /** Version 1 has a risk. Each prediction takes a second. */
    private final RiskWatch watch = new RiskWatch(status -> {
        predicted.add(status.configVersion());
        pass(1);
        return status.configVersion() == 1 ? new Risks(List.of(RISK)) : Risks.NONE;
    }, () -> { }, () -> now);

    private void pass(int seconds) {
        now = now.plus(Duration.ofSeconds(seconds));
    }

    private List<String> read(int version, boolean eager) {
        var nodes = Stream.of(1, 2, 3).map(id ->
                new ClusterStatus.Node("n" + id, id, 1, "member", true, false, version, 0, 0, List.of())).toList();
        var status = new ClusterStatus("c", "n1", version, new ClusterStatus.Quorum(1, true, 3, 2, 3, 0), nodes, true,
                false, List.of(), List.of(), Evidence.NONE);
        var kinds = watch.judged(status, eager).evidence().findings().stream().map(HealthProblem::kind).toList();
        watch.pending().join();
        return kinds;
    }

    @Test
    void theVerdictIsNotWellBeforeTheFirstPrediction() {
        assertThat(read(1, false)).containsExactly("predicting");
        assertThat(read(1, false)).containsExactly("no-failover");
    }

    @Test
    void aClusterThatStaysTheSameIsPredictedOnceAMinute() {
        for (int second = 0; second < 100; second++) {
            read(1, false);
            pass(1);
        }
        assertThat(predicted).hasSize(2);
    }

    @Test
    void aChangeIsPredictedOnceTheClusterIsQuiet() {
        read(1, false);
        for (int version = 2; version < 10; version++) {
            pass(1);
            assertThat(read(version, false)).containsExactly("no-failover");
        }
        pass(1);
        read(9, false);

        assertThat(read(9, false)).isEmpty();
        assertThat(predicted).containsExactly(1, 9);
    }

    @Test
    void anEagerReaderDoesNotWaitForQuiet() {
        read(1, true);
        pass(15);
        read(2, true);

        assertThat(read(2, false)).isEmpty();
    }
}
