package org.quorate.tools.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterPlanTest {
    @Test
    void aNewClusterKeepsOrdersOverAFullStop() {
        var plan = new ClusterPlan("shop", List.of("a", "b", "c"), Optional.empty(), false, Optional.empty());
        assertThat(plan.configuration(FencePlan.NONE)).asString().containsPattern("<rm [^>]*keep_orders=\"1\"");
    }
}
