package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.state.ServicesEffect;

/** One write, which no core has decided, says something wrong of a service that runs on n2. */
class WrongRecordTest {
    private static final ServiceName WEB = ServiceName.parse("web");
    private static final String SERVICE = "<service name='web'><ip address='10.0.0.1'/></service>";

    private final ServiceWorld cluster = new ServiceWorld(false, SERVICE);
    private final World world = cluster.world;

    @BeforeEach
    void itRunsOnTheSecondNode() {
        cluster.pass(20);
        cluster.act(ServiceRequest.RELOCATE, "web", 2);
        assertThat(cluster.nodeOf("web")).isEqualTo(2);
    }

    private void write(ServiceState state, int owner, boolean frozen) {
        var written = world.node(1).manager.orElseThrow().snapshot().records().getFirst();
        var wrong = written.record().released().ownedBy(owner).in(state, 1).flagged(frozen, false);
        world.carryOut(world.node(1), new ServicesEffect.Tell(world.node(1).epoch.number(),
                new GroupMessage.Write(wrong, written.version() + 1, true, false, List.of())));
        cluster.pass(1);
    }

    private List<Integer> runners() {
        return world.nodes().stream().filter(node -> node.running.containsKey(WEB)).map(node -> node.id).toList();
    }

    @ParameterizedTest(name = "{0} on node {1}")
    @CsvSource({"STOPPED, 0", "DISABLED, 0", "RECOVERING, 0", "STARTED, 3", "STARTING, 1"})
    void ownerStopsTheServiceBeforeItReleasesTheLock(ServiceState state, int owner) {
        world.durations.put("stop ip:10.0.0.1 on 2", Duration.ofSeconds(5));

        write(state, owner, false);
        world.ask(world.node(3), new RgRequest.Act(ServiceRequest.ENABLE, WEB, 3, false));
        cluster.pass(2);

        assertThat(runners()).containsExactly(2);
        assertThat(world.holder(WEB)).isEqualTo(2);
        cluster.pass(4);
        assertThat(runners()).as(cluster::story).doesNotContain(2);
    }

    @Test
    void serviceThatCannotBeStoppedIsFailedWhereItRuns() {
        world.exitCodes.put("stop ip:10.0.0.1", 1);

        write(ServiceState.STOPPED, 0, false);

        assertThat(cluster.act(ServiceRequest.ENABLE, "web", 3).result()).isNotEqualTo(ServiceResult.SUCCESS);
        assertThat(cluster.status().services().getFirst().state()).isEqualTo(ServiceState.FAILED);
        assertThat(runners()).containsExactly(2);
        assertThat(world.holder(WEB)).isEqualTo(2);
    }

    @Test
    void frozenServiceKeepsItsLockAndIsStoppedByTheDefinitionThatStartedIt() {
        write(ServiceState.STOPPED, 0, true);
        cluster.update(SERVICE.replace("10.0.0.1", "10.0.0.2"));
        cluster.pass(30);
        assertThat(world.node(2).running.get(WEB)).contains("service:web/ip:10.0.0.1");
        assertThat(world.holder(WEB)).isEqualTo(2);

        cluster.act(ServiceRequest.UNFREEZE, "web", 0);
        cluster.pass(10);

        assertThat(world.nodes()).noneMatch(node -> node.running.containsKey(WEB)
                && node.running.get(WEB).contains("service:web/ip:10.0.0.1"));
    }
}
