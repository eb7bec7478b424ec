package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceResult;

/** What happens while clients wait for a switchover from n1 to n3. */
class SwitchoverTest {
    private ServiceWorld cluster;
    private SimulatedDatabases databases;

    private void start(String agent) {
        cluster = new ServiceWorld(false, "<service name='db' instances='all'><" + agent
                + " name='pg' port='1'/><primary><ip address='10.0.0.1'/></primary></service>");
        databases = cluster.world.databases;
        cluster.pass(30);
        cluster.act(RELOCATE, "db", 1);
        cluster.pass(5);
        databases.callsAndChecks.clear();
    }

    private List<String> between(String first, String last) {
        var calls = databases.callsAndChecks;
        return calls.subList(calls.indexOf(first), calls.indexOf(last));
    }

    @ParameterizedTest
    @CsvSource({"db, 1, 3", "quietdb, 0, 0"})
    void atMostTheDemotedInstanceIsCheckedUntilItIsOver(String agent, int checks, int notifications) {
        for (int offset = 0; offset < 5; offset++) {
            start(agent);
            cluster.pass(offset);
            cluster.world.durations.put("notify " + agent + ":pg", Duration.ofMillis(400));
            cluster.world.durations.put("demote " + agent + ":pg", Duration.ofMillis(1500));
            cluster.act(RELOCATE, "db", 3);
            cluster.pass(2);

            var calls = between("n1 demote", "n3 post promote");
            assertThat(calls).filteredOn(call -> call.endsWith("status")).hasSize(checks).isSubsetOf("n1 status");
            assertThat(calls).filteredOn(call -> call.endsWith("post demote")).hasSize(notifications);
            assertThat(List.of("n1", "n2", "n3")).allSatisfy(node -> assertThat(databases.callsAndChecks)
                    .containsSubsequence(node + " post promote", node + " status"));
        }
    }

    @Test
    void onlyTheOldPrimaryHearsOfThePromotionBeforehandAndIsNotAwaited() {
        start("quietdb");
        cluster.world.durations.put("notify quietdb:pg", Duration.ofMillis(800));

        cluster.act(RELOCATE, "db", 3);

        assertThat(databases.callsAndChecks).filteredOn(call -> call.endsWith("pre promote"))
                .containsExactly("n1 pre promote");
        assertThat(databases.callsAndChecks).containsSubsequence("n1 demote", "n1 pre promote", "n1 post promote");
        assertThat(databases.began.get("n1 pre promote").until(databases.began.get("n3 promote")))
                .isLessThan(Duration.ofMillis(400));
    }

    @Test
    void aNodeThatIsNotReadyIsRefusedBeforeTheDemotion() {
        start("db");
        cluster.world.node(3).lacks.put(ServiceName.parse("db"), "it has no program ip");

        assertThat(cluster.act(RELOCATE, "db", 3)).isEqualTo(
                new RgReply.Ended(ServiceResult.FAILURE, 1, "n3: not ready, since it has no program ip"));
        assertThat(databases.callsAndChecks).doesNotContain("n1 demote");
    }

    @Test
    void checksGoOnDuringASlowPromotion() {
        start("quietdb");
        cluster.world.durations.put("promote quietdb:pg", Duration.ofSeconds(5));
        cluster.act(RELOCATE, "db", 3);
        assertThat(between("n3 promote", "n3 post promote")).contains("n1 status", "n2 status");
    }

    @Test
    void replicasHearOfThePromotionBeforeTheContentHasStarted() {
        start("quietdb");
        cluster.world.durations.put("start ip:10.0.0.1", Duration.ofSeconds(10));
        cluster.act(RELOCATE, "db", 3);
        assertThat(databases.began.get("n3 promote").until(databases.began.get("n2 post promote")))
                .isLessThan(Duration.ofMillis(200));
    }

    @Test
    void aDemotionThatOnlyClaimsSuccessMakesNoSecondPrimary() {
        start("db");
        cluster.world.exitCodes.put("demote db:pg on 1", 0);
        cluster.act(RELOCATE, "db", 3);
        cluster.pass(60);
        assertThat(databases.calls).contains("n1 stop");
        assertThat(databases.promoted()).hasSize(1);
    }
}
