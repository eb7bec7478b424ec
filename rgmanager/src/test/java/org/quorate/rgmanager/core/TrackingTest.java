package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.rgmanager.core.traversal.Tracking;

/** What the core tells the shell about the processes of a stop. */
class TrackingTest extends OnProbedCluster {
    private List<Tracking> stopsOf(String type) {
        return world.calls.stream().map(call -> call.agent())
                .filter(call -> call.type().equals(type) && call.operation().equals("stop"))
                .map(call -> call.tracking()).toList();
    }

    private Tracking.Ending stopScript() {
        world.calls.clear();
        cluster.act(DISABLE, "a", 0);
        return (Tracking.Ending) stopsOf("script").getFirst();
    }

    @Test
    void aScriptIsAwaitedAndAskedAndADiskIsNot() {
        boot(service("pair", DISK + APP));

        var ending = stopScript();

        assertThat(ending.limit()).isEqualTo(Duration.ofSeconds(90));
        assertThat(ending.check()).hasValueSatisfying(check -> assertThat(check.operation()).isEqualTo("status"));
        assertThat(stopsOf("fs")).containsExactly(new Tracking.None());
    }

    @Test
    void theTimeoutOfTheStopIsTheLimit() {
        boot(service("pair", "<script name='app'><action name='stop' timeout='10m'/></script>"));

        assertThat(stopScript().limit()).isEqualTo(Duration.ofMinutes(10));
    }

    @Test
    void anAttributeKeepsTheProcesses() {
        boot(service("pair", "<script name='app' __keep_processes='yes'/>"));

        cluster.act(DISABLE, "a", 0);

        assertThat(stopsOf("script")).singleElement().isInstanceOf(Tracking.Joined.class);
    }

    @Test
    void aStatusThatHasAlwaysSucceededIsNotAsked() {
        create(service("pair", APP));
        world.exitCodes.put("status script:app", 0);
        cluster.pass(30);

        assertThat(stopScript().check()).isEmpty();
    }

    @Test
    void aRestartedManagerLearnsThatFromTheStandbys() {
        create(service("pair", APP));
        world.exitCodes.put("status script:app", 0);
        cluster.pass(30);
        var node = world.node(owner());
        world.crashManager(node);
        world.startManager(node);
        cluster.pass(30);
        world.calls.clear();

        cluster.act(RELOCATE, "a", 3 - owner());

        assertThat(stopsOf("script")).as(cluster::story).singleElement()
                .isInstanceOfSatisfying(Tracking.Ending.class, ending -> assertThat(ending.check()).isEmpty());
    }

    @Test
    void aNodeWithoutQuorumKillsBeforeItWouldReboot() {
        boot(service("pair", APP));

        for (int node : List.of(2, 3)) {
            world.node(node).staysOff = true;
            world.crash(world.node(node));
        }
        cluster.pass(60);

        assertThat(stopsOf("script")).singleElement().isInstanceOfSatisfying(Tracking.Ending.class,
                ending -> assertThat(ending.limit()).isEqualTo(Duration.ofSeconds(20)));
    }
}
