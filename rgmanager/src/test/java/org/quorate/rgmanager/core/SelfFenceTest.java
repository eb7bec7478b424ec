package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceState;

/** Stops whose failure costs the node its power, as with {@code self_fence}. */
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

    @ParameterizedTest(name = "{0}, self_fence={1}, quorate: {2}")
    @CsvSource({"fence, 0, true, true", "wait, 1, true, true", "wait, 0, false, true", "wait, 0, true, false"})
    void aStopIsToldIfItsFailureCostsTheNode(String stopFailure, String selfFence, boolean quorate, boolean told) {
        var cluster = new ServiceWorld(false, "<service name='data' stop_failure='" + stopFailure + "'>"
                + "<fs name='disk' device='/dev/sdb'/><ip address='10.0.0.1' self_fence='" + selfFence + "'/>"
                + "</service>");
        cluster.pass(30);
        int owner = cluster.nodeOf("data");
        cluster.world.calls.clear();

        if (quorate) {
            cluster.act(ServiceRequest.DISABLE, "data", 0);
        } else {
            cluster.world.nodes().stream().filter(node -> node.id != owner).forEach(node -> {
                node.staysOff = true;
                cluster.world.crash(node);
            });
            cluster.pass(30);
        }

        assertThat(cluster.world.calls).filteredOn(call -> call.agent().line().equals("[stop] fs:disk"))
                .extracting(call -> call.agent().environment().containsKey("QUORATE_STOP_OR_FENCE"))
                .containsExactly(told);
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
