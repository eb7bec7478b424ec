package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.rgmanager.RgRequest;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRequest;
import org.quorate.api.rgmanager.ServiceState;

/** The stop of a resource with {@code self_fence} hangs. */
class SelfFenceTest {
    private static final ServiceName DATA = ServiceName.parse("data");

    private static JobCluster cluster(String selfFence) {
        return new JobCluster(3, "", "", "<service name='data'><ip address='10.0.0.1' self_fence='" + selfFence
                + "' __enforce_timeouts='1'/></service>");
    }

    @ParameterizedTest
    @CsvSource({"1, STARTED", "Yes, STARTED", "0, FAILED"})
    void serviceMovesOnlyIfItsNodeReboots(String selfFence, ServiceState state) {
        var cluster = cluster(selfFence);
        int owner = cluster.record(DATA).owner();
        cluster.world.durations.put("stop ip:10.0.0.1 on " + owner, Duration.ofDays(1));

        cluster.world.ask(cluster.world.node(owner), new RgRequest.Act(ServiceRequest.RELOCATE, DATA, 0, false));
        cluster.pass(30);

        assertThat(cluster.record(DATA).state()).as(cluster::log).isEqualTo(state);
        assertThat(cluster.record(DATA).owner()).isNotEqualTo(owner);
    }

    @Test
    void cleanUpAtStartDoesNotReboot() {
        var cluster = cluster("1");
        var other = cluster.world.node(cluster.record(DATA).owner() % 3 + 1);
        cluster.world.durations.put("stop ip:10.0.0.1", Duration.ofDays(1));

        cluster.world.powerCycle(other);
        cluster.pass(60);

        assertThat(cluster.log()).contains("timed out").doesNotContain("rebooting");
    }
}
