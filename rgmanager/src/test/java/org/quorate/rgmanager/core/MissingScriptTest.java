package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rgmanager.core.JobCluster.JOB;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** An agent answers "not installed" for a resource that still runs. The world fails a start beside it. */
class MissingScriptTest {
    private final JobCluster cluster = new JobCluster("", "");
    private final World world = cluster.world;
    private final int owner = cluster.record().owner();

    private void remove(String... operations) {
        for (String operation : operations) {
            world.exitCodes.put(operation + " script:job on " + owner, 5);
        }
    }

    private void restartManager() {
        world.crashManager(world.node(owner));
        world.startManager(world.node(owner));
    }

    @ParameterizedTest
    @ValueSource(strings = {"check", "relocation", "update", "shutdown", "check after adoption",
        "restart in a stop", "restart after a failed stop"})
    void serviceFailsAndStaysWithItsNode(String reason) {
        remove("start", "stop");
        switch (reason) {
            case "check" -> remove("status");
            case "relocation" -> cluster.act(ServiceRequest.RELOCATE, 0);
            case "update" -> world.configure(() -> Fixture.configuration(2, 3,
                    "<service name='job'><script name='other'/></service>"));
            case "shutdown" -> world.node(owner).tell(new ServicesEvent.EndAsked());
            case "check after adoption" -> {
                remove("status");
                restartManager();
            }
            case "restart in a stop" -> {
                world.durations.put("stop script:job", Duration.ofSeconds(3));
                cluster.act(ServiceRequest.RELOCATE, 0);
                world.durations.clear();
                remove("status");
                restartManager();
            }
            default -> {
                remove("status");
                cluster.pass(20);
                restartManager();
            }
        }
        cluster.pass(60);

        assertThat(cluster.record().state()).as(cluster::log).isEqualTo(ServiceState.FAILED);
        assertThat(cluster.act(ServiceRequest.DISABLE, 0).result()).isNotEqualTo(ServiceResult.SUCCESS);
        cluster.pass(10);
        assertThat(cluster.record().state()).isEqualTo(ServiceState.FAILED);
        assertThat(world.holder(JOB)).isEqualTo(owner);
    }

    @Test
    void nodeRebootsWhenItLosesQuorum() {
        remove("stop");
        world.cutOff(world.node(owner));
        cluster.pass(1);

        assertThat(cluster.log()).contains("[" + owner + "] rebooting this node");
    }

    @Test
    void confirmedStopIsFinalForThatNode() {
        remove("start", "stop", "status");
        cluster.pass(20);
        world.ask(world.node(1), new RgRequest.Act(ServiceRequest.DISABLE, JOB, 0, true));
        cluster.pass(2);

        cluster.act(ServiceRequest.ENABLE, owner);

        assertThat(cluster.record().state()).as(cluster::log).isEqualTo(ServiceState.STARTED);
        assertThat(cluster.runsOn()).hasSize(1).doesNotContain(owner);
    }
}
