package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.prediction.Fate;
import org.quorate.prediction.model.ServiceModel;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.prediction.ServicePrediction;

/** The steps that {@code quorate check} takes to predict the failure of each of three nodes with many services. */
public record ManyPredictions(int services) implements Supplier<Map<String, Long>> {
    static final String START = "start";
    static final String FAILURES = "failures";
    private static final int NODES = 3;

    @Override
    public Map<String, Long> get() {
        var configuration = Fixture.configuration(NODES, IntStream.rangeClosed(1, services)
                .mapToObj("<service name='s%1$d'><script name='s%1$d'/></service>"::formatted)
                .collect(Collectors.joining()));
        long began = StepCounter.steps();
        var forecast = StepCounter.count(
                () -> new ServicePrediction(configuration, ManagerSnapshot.NONE, Optional.empty(), Map.of()));
        long started = StepCounter.steps();
        long moved = 0;
        for (int node = 1; node <= NODES; node++) {
            var loss = new ServiceModel.Loss(List.of("n" + node), List.of(), true, false);
            moved += StepCounter.count(() -> forecast.after(loss)).stream().filter(one -> one.is(Fate.MOVES)).count();
        }
        assertThat(moved).isEqualTo(services);
        return Map.of(START, started - began, FAILURES, StepCounter.steps() - started);
    }
}
