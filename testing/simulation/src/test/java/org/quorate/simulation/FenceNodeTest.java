package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.testing.Sample;

/** An administrator tests fencing on a healthy cluster. */
class FenceNodeTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);

    @ParameterizedTest(name = "{0}: node {1} fences node {2}")
    @CsvSource({"two-nodes.conf,1,2", "two-nodes.conf,2,1", "three-nodes.conf,1,3", "three-nodes.conf,3,2",
        "five-nodes.conf,4,1"})
    void cutsThePowerOfAMemberOnce(String fixture, int by, int victim) {
        for (long seed = FIRST_SEED + 1; seed <= FIRST_SEED + Sample.of(10); seed++) {
            var trace = new ArrayList<String>();
            Scenario.always(Simulation.of(seed, fixture), fixture.startsWith("two")).tracedTo(trace::add)
                    .with(site -> site.strike(Duration.ofSeconds(60), () -> {
                        trace.clear();
                        site.node(new NodeId(by)).fenceManually(site.node(new NodeId(victim)));
                    }))
                    .eventually(new EveryServiceRuns()).run(Duration.ofMinutes(2));

            assertThat(trace).as("seed %d", seed).filteredOn(line -> line.contains(" is cut by ")).hasSize(1);
        }
    }
}
