package org.quorate.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;

class HealthProblemTest {
    @Test
    void namesTheNodeResourceDeviceOrSettingsOfItsKind() {
        var impaired = ProblemKind.INSTANCE_IMPAIRED.ofService("service:db", "node2", "port", "work_mem");
        assertThat(impaired.node()).isEqualTo("node2");
        assertThat(impaired.settings()).containsExactly("port", "work_mem");
        assertThat(ProblemKind.RESOURCE_PAUSED.ofService("service:web", "fs:data").resource()).isEqualTo("fs:data");
        assertThat(ProblemKind.FENCE_DEVICE_UNTESTABLE.ofCluster("pdu").device()).isEqualTo("pdu");
    }

    @Test
    void neverTakesAnotherNameForANode() {
        assertThatIllegalStateException()
                .isThrownBy(ProblemKind.RESOURCE_PAUSED.ofService("service:web", "fs:data")::node);
    }
}
