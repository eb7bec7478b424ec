package org.quorate.tools.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.AccessGuard;
import org.quorate.config.ClusterConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.fencing.AgentMetadata;

class ClusterPlanTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aClusterWithOnlyWatchdogsWaitsForAllNodes(boolean watchdog) throws IOException {
        var plan = new ClusterPlan("shop", List.of("a", "b", "c"), Optional.empty(), watchdog, Optional.empty());
        assertThat(ClusterConfig.read(plan.configuration(FencePlan.NONE)).orRefuse("plan").cman().waitForAll())
                .isEqualTo(watchdog);
    }

    @ParameterizedTest(name = "{1} for {0}")
    @CsvSource({"a b, fence_scsi, true", "a b c, fence_scsi, true", "a b c, fence_brocade, true",
        "a b, fence_ipmilan, false", "a, fence_scsi, false"})
    void aMethodThatLeavesANodeRunningGetsAWatchdog(String nodes, String agent, boolean watchdog) throws IOException {
        assertThat(WatchdogConfig.of(ClusterConfig.read(fencedBy(agent, nodes)).orRefuse("plan")).isPresent())
                .isEqualTo(watchdog);
    }

    @ParameterizedTest
    @CsvSource({"fence_scsi, KEY", "fence_brocade, PORT"})
    void aStorageAgentUnfencesItsNodeAndLetsAMajorityStart(String agent, AccessGuard guard) throws IOException {
        var config = ClusterConfig.read(fencedBy(agent, "a b c")).orRefuse("plan");

        assertThat(config.nodes()).allSatisfy(node -> {
            assertThat(node.unfence()).singleElement().returns(Optional.of("on"), use -> use.setting("action"));
            assertThat(AccessGuard.of(node, config)).contains(guard);
        });
    }

    @Test
    void anAgentThatDescribesItselfAsStorageIsDeclaredSo() throws IOException {
        var nodes = List.of("a", "b", "c");
        var metadata = new AgentMetadata(Map.of("action", "off"), List.of(), Set.of("on", "off"), Optional.empty());
        var fencing = FencePlan.parse(List.of("fence_san"), List.of(), List.of(), nodes, _ -> Optional.of(metadata));

        var config = ClusterConfig.read(new ClusterPlan("shop", nodes, Optional.empty(), false, Optional.empty())
                .configuration(fencing)).orRefuse("plan");

        assertThat(WatchdogConfig.of(config)).isPresent();
        assertThat(config.nodes()).allSatisfy(node -> assertThat(node.storageMethods()).hasSize(1));
    }

    @Test
    void aSwitchCannotDecideBetweenTwoNodes() {
        assertThatIllegalArgumentException().isThrownBy(() -> fencedBy("fence_brocade", "a b"))
                .withMessageContaining("add --arbiter");
    }

    private static byte[] fencedBy(String agent, String names) {
        var nodes = List.of(names.split(" "));
        return new ClusterPlan("shop", nodes, Optional.empty(), false, Optional.empty())
                .configuration(FencePlan.parse(List.of(agent), List.of(), List.of(), nodes, _ -> Optional.empty()));
    }

    @Test
    void aNewClusterKeepsOrdersOverAFullStop() {
        var plan = new ClusterPlan("shop", List.of("a", "b", "c"), Optional.empty(), false, Optional.empty());
        assertThat(plan.configuration(FencePlan.NONE)).asString().containsPattern("<rm [^>]*keep_orders=\"1\"");
    }
}
