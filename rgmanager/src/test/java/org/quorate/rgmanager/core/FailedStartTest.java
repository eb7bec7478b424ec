package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.VersionedRecord;

/** The start of db fails. Nothing may take it for running. */
class FailedStartTest {
    private static final String DB = "<service name='db' autostart='0'><ip address='10.0.0.1'/></service>";
    private static final String REPLICATED = "<service name='db' instances='all' autostart='0'><db name='pg' port='1'/>"
            + "<primary><ip address='10.0.0.1'/></primary></service>";
    private static final String APP = "<service name='app' %s><ip address='10.0.0.2'/></service>";

    @ParameterizedTest(name = "central {0}, replicated {1}, {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        false | false | with='db'
        false | true  | with='db'
        false | false | depend='service:db'
        false | false | depend='service:db' depend_mode='soft'
        true  | false | with='db'
        true  | true  | depend='service:db'
        """)
    void noOtherServiceStartsAndNoStatusSaysStarted(boolean central, boolean replicated, String rule) {
        var cluster = new ServiceWorld(central, (replicated ? REPLICATED : DB) + APP.formatted(rule));
        cluster.world.exitCodes.put("start ip:10.0.0.1", 1);
        cluster.pass(20);
        var shown = watchStatus(cluster.world);

        cluster.world.ask(cluster.world.node(1),
                new RgRequest.Act(ServiceRequest.ENABLE, ServiceName.parse("db"), 0, false));
        cluster.pass(120);

        assertThat(shown).contains(ServiceState.STARTING).doesNotContain(ServiceState.STARTED);
        assertThat(cluster.world.calls).noneMatch(call -> call.agent().operation().equals("start")
                && call.service().equals(ServiceName.parse("app")));
    }

    @Test
    void relocationToTheAskingNodeGoesOnElsewhereAfterAFailedStart() {
        var cluster = new ServiceWorld(false, DB);
        cluster.pass(20);
        cluster.act(ServiceRequest.ENABLE, "db", 1);
        cluster.act(ServiceRequest.STOP_USER, "db", 0);
        cluster.world.exitCodes.put("start ip:10.0.0.1 on 3", 1);

        var moved = cluster.act(ServiceRequest.RELOCATE, "db", 3);

        assertThat(moved.owner()).as(cluster::story).isIn(1, 2).isEqualTo(cluster.nodeOf("db"));
        assertThat(cluster.world.node(3).running).isEmpty();
    }

    @Test
    void startThatIsCutShortAndCannotBeUndoneIsFailed() {
        var cluster = new ServiceWorld(false, DB);
        var world = cluster.world;
        cluster.pass(20);
        world.durations.put("start ip:10.0.0.1", Duration.ofSeconds(5));
        world.exitCodes.put("stop ip:10.0.0.1", 1);
        var shown = watchStatus(world);
        world.ask(world.node(1), new RgRequest.Act(ServiceRequest.ENABLE, ServiceName.parse("db"), 1, false));
        cluster.pass(2);

        world.crashManager(world.node(1));
        world.startManager(world.node(1));
        cluster.pass(30);

        assertThat(shown).doesNotContain(ServiceState.STARTED).endsWith(ServiceState.FAILED);
    }

    /** Collects the states that the second node has for db, after each event of any core. */
    private static List<ServiceState> watchStatus(World world) {
        var shown = new ArrayList<ServiceState>();
        world.core = event -> {
            var effects = event.get();
            world.node(2).manager.orElseThrow().snapshot().records().stream().map(VersionedRecord::record)
                    .filter(record -> record.name().equals(ServiceName.parse("db")))
                    .forEach(record -> shown.add(record.state()));
            return effects;
        };
        return shown;
    }
}
