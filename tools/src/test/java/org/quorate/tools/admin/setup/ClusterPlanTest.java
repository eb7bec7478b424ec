package org.quorate.tools.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.ClusterConfig;

class ClusterPlanTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aClusterWithOnlyWatchdogsWaitsForAllNodes(boolean watchdog) throws IOException {
        var plan = new ClusterPlan("shop", List.of("a", "b", "c"), Optional.empty(), watchdog, Optional.empty());
        assertThat(ClusterConfig.read(plan.configuration(FencePlan.NONE)).orRefuse("plan").cman().waitForAll())
                .isEqualTo(watchdog);
    }

    @Test
    void aNewClusterKeepsOrdersOverAFullStop() {
        var plan = new ClusterPlan("shop", List.of("a", "b", "c"), Optional.empty(), false, Optional.empty());
        assertThat(plan.configuration(FencePlan.NONE)).asString().containsPattern("<rm [^>]*keep_orders=\"1\"");
    }
}
