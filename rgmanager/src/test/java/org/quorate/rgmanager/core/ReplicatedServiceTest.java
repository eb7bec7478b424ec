package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.quorate.protocol.rgmanager.ServiceRequest.CONVALESCE;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.FREEZE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RESTART;
import static org.quorate.protocol.rgmanager.ServiceRequest.UNFREEZE;
import static org.quorate.protocol.rgmanager.ServiceResult.SUCCESS;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.Instance;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** Starts, switchovers, failures and updates of a service with replicas. */
class ReplicatedServiceTest extends OnThreeDatabases {
    @Test
    void coldStartRunsAllInstancesAndPromotesTheBest() {
        start();
        databases.scores.put(3, "INFINITY");
        world.durations.put("start db:pg on 3", Duration.ofSeconds(20));
        assertThat(cluster.act(DISABLE, "db", 0).result()).isEqualTo(SUCCESS);
        assertPrimary(0);
        assertThat(callsOn(1)).containsExactly("pre demote", "demote", "post demote", "pre stop", "stop");

        assertThat(cluster.act(ENABLE, "db", 0).owner()).isEqualTo(3);

        assertPrimary(3, 1, 2, 3);
        assertThat(cluster.status().services()).extracting(record -> record.name().text(), ServiceRecord::owner)
                .containsExactly(tuple("service:db", 3));
        assertThat(cluster.instances()).extracting(Instance::state, Instance::score)
                .containsExactly(tuple("replica", "30"), tuple("replica", "20"), tuple("primary", "1000000"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void switchoverIsOnePlanBetweenNotifications(boolean central) {
        start(central, "");

        assertThat(cluster.act(RELOCATE, "db", 3)).isEqualTo(new RgReply.Ended(SUCCESS, 3, ""));

        assertPrimary(3, 1, 2, 3);
        assertThat(callsOn(1)).containsExactly("pre demote", "demote", "post demote", "pre promote", "post promote");
        assertThat(callsOn(3)).containsExactly("pre demote", "post demote", "pre promote", "promote", "post promote");
        assertThat(databases.variables.get("n1 demote")).containsEntry(META + "notify_promote_uname", "n3")
                .containsEntry(META + "notify_slave_resource", "pg:1 pg:2")
                .containsEntry(META + "notify_stop_uname", " ").containsEntry(META + "clone_max", "3");
        cluster.pass(60);
        assertPrimary(3, 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failoverWaitsForTheFencingAndTellsOfTheDeadNode(boolean central) {
        start(central, "");
        world.fencingFails = true;
        world.crash(world.node(1));
        cluster.pass(60);
        assertThat(databases.calls).isEmpty();
        assertThat(states()).containsExactly("unknown", "replica", "replica");

        world.powerCycle(world.node(1));
        cluster.pass(30);

        assertPrimary(2, 1, 2, 3);
        assertThat(callsOn(2)).startsWith("pre demote", "post demote", "pre stop", "post stop", "pre promote",
                "promote", "post promote");
        assertThat(databases.variables.get("n3 pre promote")).containsAllEntriesOf(Map.of(
                META + "notify_active_uname", "n1 n2 n3", META + "notify_master_uname", "n1",
                META + "notify_demote_uname", "n1", META + "notify_stop_uname", "n1",
                META + "notify_slave_uname", "n2 n3", META + "notify_promote_uname", "n2"));
    }

    @Test
    void noPrimaryIsBetterThanOneThatItsAgentRulesOut() {
        start();
        databases.scores.putAll(Map.of(2, "-INFINITY", 3, ""));
        databases.notes.put(2, "lacks commits");
        cluster.pass(15);
        assertThat(cluster.act(RELOCATE, "db", 2).why()).contains("has given it the score -INFINITY (lacks commits)");
        assertThat(cluster.act(RELOCATE, "db", 0).why()).contains("n3: the agent of pg has given it no score");

        databases.scores.put(1, "-1");
        cluster.pass(30);
        assertPrimary(0, 1, 2, 3);
        assertThat(cluster.why("db").waitsFor()).startsWith("a node that can be promoted: n1: the agent");

        databases.scores.put(3, "0");
        cluster.pass(2);
        assertPrimary(3, 1, 2, 3);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # recovery | primary | the calls on n1, without notifications
        restart    | 1       | demote stop stop start promote
        relocate   | 2       | demote stop stop start
        disable    | 0       | demote stop stop
        """)
    void crashedPrimaryFollowsTheRecoveryPolicy(String recovery, int primary, String calls) {
        start(false, "recovery='" + recovery + "'");

        databases.state(world.node(1)).clear();
        cluster.pass(20);

        assertPrimary(primary, primary == 0 ? new Integer[0] : new Integer[] {1, 2, 3});
        assertThat(callsOn(1).stream().filter(call -> !call.contains(" "))).containsExactly(calls.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"restart, 5, n2 promote", "restart, 20, n1 start", "restart-disable, 5, n1 start"})
    void failedPrimaryGivesWayIfItsAgentPrefersAReplica(String recovery, String score, String first) {
        start(false, "recovery='" + recovery + "'");
        databases.scores.put(1, score);
        cluster.pass(15);
        assertPrimary(1, 1, 2, 3);

        world.exitCodes.put("status db:pg on 1", 1);
        cluster.pass(10);

        assertThat(databases.calls).filteredOn(call -> call.matches("n. (start|promote)")).startsWith(first);
    }

    @Test
    void crashedReplicaIsRestartedAlone() {
        start();

        // Its interval is 5 s, and status_poll_interval 10 s.
        for (int crash = 0; crash < 2; crash++) {
            databases.calls.clear();
            databases.state(world.node(3)).clear();
            cluster.pass(6);
            assertPrimary(1, 1, 2, 3);
            cluster.pass(125);
        }

        assertThat(callsOn(3)).containsExactly("pre stop", "stop", "start", "post start");
        assertThat(callsOn(1)).containsExactly("pre stop", "post stop", "pre start", "post start");
    }

    @Test
    void failedPromotionRestartsThatInstanceAndTriesAnother() {
        start(false, "max_restarts='1' restart_expire_time='1h' recovery='restart-disable'");
        world.exitCodes.put("promote db:pg on 2", 1);

        world.crash(world.node(1));
        cluster.pass(40);

        assertPrimary(3, 1, 2, 3);
        assertThat(callsOn(2).stream().filter(call -> !call.contains(" ")))
                .containsExactly("promote", "demote", "stop", "start");
    }

    @Test
    void demotionThatStopsTheDatabaseIsFollowedByARestart() {
        start();
        databases.demoteStops = true;

        cluster.act(RELOCATE, "db", 2);
        cluster.pass(2);

        assertPrimary(2, 1, 2, 3);
    }

    @Test
    void primaryThatCannotBeDemotedOrStoppedIsFenced() {
        start();
        world.exitCodes.putAll(Map.of("demote db:pg on 1", 1, "stop db:pg on 1", 1));
        long boots = world.node(1).boots;

        assertThat(cluster.act(RELOCATE, "db", 2).result()).isNotEqualTo(SUCCESS);
        world.exitCodes.clear();
        cluster.pass(45);
        assertThat(callsOn(2)).as("without a wait for its instance to leave").contains("promote");
        cluster.pass(75);

        assertThat(world.node(1).boots).isEqualTo(boots + 1);
        assertPrimary(2, 1, 2, 3);
    }

    @Test
    void instancePromotedByHandIsStopped() {
        start();

        databases.state(world.node(3)).add("promoted");
        cluster.pass(20);

        assertPrimary(1, 1, 2, 3);
        assertThat(callsOn(3)).startsWith("stop");
    }

    @Test
    void failedStartIsShownAndTriedAgain() {
        start();
        world.exitCodes.put("start db:pg on 3", 1);
        assertThat(cluster.act(RESTART, "db", 3).why()).contains("returned 1");
        cluster.pass(100);
        assertThat(cluster.instances().getLast().note()).contains("start on db \"pg\" returned 1");
        assertThat(states()).containsExactly("primary", "replica", "failed");
        assertThat(callsOn(3).stream().filter("start"::equals)).hasSize(4);

        world.exitCodes.clear();
        assertThat(cluster.act(CONVALESCE, "db", 3).result()).isEqualTo(SUCCESS);
        assertPrimary(1, 1, 2, 3);
    }

    @Test
    void slowStartAndHungNotificationDoNotHoldUpAFailover() {
        start();
        world.durations.put("start db:pg on 3", Duration.ofSeconds(1000));
        databases.state(world.node(3)).clear();
        cluster.pass(20);
        world.durations.put("notify db:pg on 2", Duration.ofSeconds(150));
        world.ask(world.node(2), new RgRequest.Act(RELOCATE, ServiceName.parse("db"), 2, false));
        cluster.pass(2);
        world.durations.remove("notify db:pg on 2");

        world.crash(world.node(1));
        cluster.pass(30);

        assertThat(databases.promoted()).as(cluster::story).containsExactly(2);
    }

    @Test
    void bareAddressOutlastsTheDemotion() {
        start();
        world.durations.put("demote db:pg", Duration.ofSeconds(10));

        world.ask(world.node(2), new RgRequest.Act(RELOCATE, ServiceName.parse("db"), 2, false));
        cluster.pass(8);

        assertThat(callsOn(1)).endsWith("demote");
        assertThat(world.node(1).running.get(ServiceName.parse("db"))).contains("service:db/db:pg/ip:10.0.0.1");
        cluster.pass(8);
        assertPrimary(2, 1, 2, 3);
    }

    @Test
    void withoutQuorumTheContentStopsFirstAndTheInstanceLast() {
        start();
        cluster.update(DB.formatted("").replace("</primary>", "<script name='app'/></primary>"));
        cluster.pass(10);
        world.fencingFails = true;
        world.durations.put("stop ip:10.0.0.1", Duration.ofSeconds(30));

        world.cutOff(world.node(1));
        cluster.pass(25);
        assertThat(callsOn(1)).isEmpty();
        cluster.pass(30);

        assertThat(callsOn(1)).containsExactly("demote", "stop");
    }

    @Test
    void restartedManagerAdoptsPrimaryAndInstance() {
        start();

        world.crashManager(world.node(1));
        cluster.pass(10);
        world.startManager(world.node(1));
        cluster.pass(60);

        assertPrimary(1, 1, 2, 3);
        assertThat(databases.calls).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shutdownAndMaintenanceHandOverThePrimary(boolean central) {
        start(central, "");
        cluster.update(DB.formatted(""), 1);
        cluster.pass(10);
        assertPrimary(2, 2, 3);

        world.node(2).tell(new ServicesEvent.EndAsked());
        cluster.pass(10);

        assertPrimary(3, 3);
    }

    @Test
    void frozenServiceIsLeftAlone() {
        start();
        assertThat(cluster.act(FREEZE, "db", 0).result()).isEqualTo(SUCCESS);
        databases.state(world.node(2)).clear();
        cluster.pass(60);
        assertThat(databases.calls).isEmpty();
        assertThat(cluster.act(RELOCATE, "db", 3).result()).isEqualTo(ServiceResult.FROZEN);

        cluster.act(UNFREEZE, "db", 0);
        cluster.pass(20);

        assertPrimary(1, 1, 2, 3);
    }

    /** Restarted managers adopt the flags of what runs, and the service's own may be lost with an unstored order. */
    @ParameterizedTest(name = "central {0}")
    @ValueSource(booleans = {false, true})
    void instanceIsNotLeftFrozenWithoutItsService(boolean central) {
        start(central, "");
        var manager = world.node(2).manager.orElseThrow();
        var instance = manager.snapshot().records().stream()
                .filter(one -> one.record().name().equals(ServiceName.parse("db@2"))).findFirst().orElseThrow();
        world.carryOut(world.node(2), new ServicesEffect.Tell(world.node(2).epoch.number(), new GroupMessage.Write(
                instance.record().flagged(true, false), instance.version() + 1, true, false, List.of())));
        cluster.pass(1);

        databases.state(world.node(2)).clear();
        cluster.pass(60);

        assertPrimary(1, 1, 2, 3);
    }

    @Test
    void changeOfTheContentLeavesTheDatabaseAloneAndANewNameOfItRestartsAll() {
        start();
        cluster.update(DB.formatted("").replace("10.0.0.1", "10.0.0.2"));
        cluster.pass(20);
        assertThat(databases.calls).isEmpty();
        assertThat(world.node(1).running.get(ServiceName.parse("db")))
                .containsExactly("service:db", "service:db/db:pg/ip:10.0.0.2");

        cluster.update(DB.formatted("").replace("name=\"pg\"", "name=\"other\""));
        cluster.pass(20);
        assertThat(databases.running()).containsExactly(1, 2, 3);
        assertThat(databases.promoted()).hasSize(1);
        // A node that reads the update late is first notified of another one's stop.
        assertThat(callsOn(1)).filteredOn(call -> !call.endsWith(" stop")).startsWith("demote", "stop");
        assertThat(databases.variables.get("n3 start")).containsEntry("OCF_RESKEY_name", "other");

        cluster.update("");
        cluster.pass(20);
        assertPrimary(0);
    }
}
