package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.prediction.Plan;
import org.quorate.protocol.rgmanager.Instance;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** A change to the instances of a database on three nodes. n1 is the primary, and n2 the best replica. */
class RollingRestartTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final String PORT = "OCF_RESKEY_port";
    private static final Predicate<String> FOLLOWS = line -> line.startsWith("! service:front restarts: ");
    private static final String PROXY = """
            <service name="proxy" instances="all"><ocf name="w" provider="test" type="Web" %s/></service>
            <service name="front" with="proxy"><ip address="10.0.0.2"/></service>""";

    private ServiceWorld cluster;
    private World world;
    private SimulatedDatabases databases;

    private static String db(int port) {
        return """
                <service name="db" instances="all"><db name="pg" port="%d"/><primary><ip address="10.0.0.1"/></primary>
                </service><service name="app" with="db"><script name="app"/></service>""".formatted(port);
    }

    private void start(long seed, boolean central, String services) {
        cluster = new ServiceWorld(seed, 3, central, services);
        world = cluster.world;
        databases = world.databases;
        databases.scores.putAll(Map.of(1, "30", 2, "20"));
        cluster.pass(30);
        cluster.act(ServiceRequest.RELOCATE, "db", 1);
        cluster.pass(15);
        databases.calls.clear();
        world.calls.clear();
    }

    private void start() {
        start(4, false, db(1));
    }

    private void update(String services, int... maintained) {
        cluster.update(services, maintained);
        cluster.pass(60);
    }

    private List<String> changes() {
        return databases.calls.stream().filter(call -> call.matches("n. \\w+")).toList();
    }

    private List<Integer> outdated() {
        return cluster.instances().stream().filter(row -> row.note().contains("older definition")).map(Instance::node)
                .toList();
    }

    private List<String> preview(String services, int... maintained) {
        var next = Fixture.maintained(9, 3, "", services, maintained);
        return cluster.preview(next).stream().flatMap(change -> change.lines(_ -> "")
                .stream().map(line -> (change.interrupts() ? "! " : "") + line.strip().replaceAll(" +", " "))).toList();
    }

    /** The seed decides in which order the nodes hear of the update. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void replicasRestartOneAtATimeAndThePrimaryAfterOneSwitchover(long seed) {
        start(FIRST_SEED + seed, seed % 2 == 0, db(1));
        update(db(2));
        assertThat(changes()).as(cluster::story).containsExactly("n3 stop", "n3 start", "n2 stop", "n2 start",
                "n1 demote", "n2 promote", "n1 stop", "n1 start");
        databases.variables.forEach((call, variables) -> {
            if (changes().contains(call)) {
                assertThat(variables).as(call).containsEntry(PORT, call.matches(".*(stop|demote)") ? "1" : "2");
            }
        });
        assertThat(outdated()).isEmpty();
        assertThat(cluster.nodeOf("app")).isEqualTo(2);
    }

    @Test
    void waitsForANodeThatHearsOfTheUpdateLate() {
        start();
        List.of(1, 3).forEach(node -> world.node(node)
                .tell(new ServicesEvent.Configured(Fixture.configuration(2, 3, db(2)))));
        cluster.pass(60);
        assertThat(changes()).isEmpty();
        update(db(2));
        assertThat(changes()).hasSize(8);
    }

    private void stall() {
        start();
        world.exitCodes.put("start db:pg on 3", 1);
        update(db(2));
        assertThat(changes()).allMatch(call -> call.startsWith("n3"));
        databases.calls.clear();
    }

    @Test
    void stopsAtAFailedInstanceAndGoesOnWhenItsNodeIsInMaintenance() {
        stall();
        assertThat(outdated()).containsExactly(1, 2);
        assertThat(cluster.why("db").decisions()).anySatisfy(decision -> {
            assertThat(decision.what()).isEqualTo("stop the rolling restart");
            assertThat(decision.why()).contains("n3: ", "returned 1", "stays in use on n1 and n2");
        });
        update(db(2), 3);
        assertThat(changes()).endsWith("n2 stop", "n2 start", "n1 demote", "n2 promote", "n1 stop", "n1 start");
    }

    @Test
    void updateThatIsTakenBackRestartsOnlyTheFailedInstanceAndLaterOnesWork() {
        stall();
        world.exitCodes.clear();
        cluster.update(db(1));
        cluster.pass(2);
        assertThat(changes()).containsExactly("n3 start");
        assertThat(outdated()).isEmpty();
        cluster.pass(10);
        assertThat(world.node(1).rememberedKept).isEmpty();

        update(db(3));
        assertThat(changes()).hasSize(9);
        assertThat(databases.variables.get("n1 stop")).containsEntry(PORT, "1");
    }

    @Test
    void outdatedReplicaIsPromotedByItsOldDefinitionAlsoAfterItsManagerHasRestarted() {
        stall();
        world.crashManager(world.node(2));
        cluster.pass(5);
        world.startManager(world.node(2));
        cluster.pass(30);
        world.node(1).staysOff = true;
        world.crash(world.node(1));
        cluster.pass(60);
        assertThat(changes()).filteredOn(call -> call.startsWith("n2")).containsExactly("n2 promote");
        assertThat(databases.variables.get("n2 promote")).containsEntry(PORT, "1");
        assertThat(outdated()).containsExactly(2);
    }

    @Test
    void failedSwitchoverIsNotRepeated() {
        start();
        world.exitCodes.putAll(Map.of("promote db:pg on 2", 1, "promote db:pg on 3", 1));
        update(db(2));
        cluster.pass(600);
        assertThat(changes()).filteredOn(call -> call.startsWith("n1")).containsExactly("n1 demote", "n1 promote");
        assertThat(outdated()).containsExactly(1);
    }

    @Test
    void primaryWaitsForACandidateAndWithoutReplicasRestartsInPlace() {
        start();
        databases.scores.putAll(Map.of(2, "-1", 3, "-1"));
        update(db(2));
        assertThat(outdated()).containsExactly(1);
        assertThat(databases.promoted()).containsExactly(1);

        databases.calls.clear();
        databases.scores.put(1, "30");
        update(db(2), 2, 3);
        assertThat(changes()).endsWith("n1 demote", "n1 stop", "n1 start", "n1 promote");
    }

    @Test
    void frozenServiceRollsWhenItIsUnfrozen() {
        start();
        cluster.act(ServiceRequest.FREEZE, "db", 0);
        update(db(2));
        assertThat(changes()).isEmpty();
        cluster.act(ServiceRequest.UNFREEZE, "db", 0);
        cluster.pass(60);
        assertThat(changes()).hasSize(8);
    }

    @Test
    void instanceThatStartsAndFailsItsFirstCheckStopsTheRoll() {
        start(4, false, PROXY.formatted("port='1'"));
        cluster.update(PROXY.formatted("port='2'"));
        while (proxyCalls("start").isEmpty()) {
            cluster.pass(1);
        }
        int first = outdated().contains(1) ? outdated().contains(2) ? 3 : 2 : 1;
        world.exitCodes.put("monitor ocf:w on " + first, 7);
        cluster.pass(600);
        assertThat(outdated()).hasSize(2).doesNotContain(first);
        assertThat(cluster.nodeOf("front")).isNotZero();
    }

    @Test
    void instancesReloadAndOnlyOneThatCannotIsRestarted() {
        start(4, false, PROXY.formatted("workers='1'"));
        world.exitCodes.put("reload-agent ocf:w on 2", 1);
        update(PROXY.formatted("workers='2'"));
        assertThat(proxyCalls("reload-agent")).hasSize(3);
        assertThat(proxyCalls("stop|start")).containsExactly("service:proxy@2 stop 1", "service:proxy@2 start 2");
        assertThat(outdated()).isEmpty();
    }

    private List<String> proxyCalls(String operations) {
        return world.calls.stream().filter(run -> run.agent().name().equals("w")
                && run.agent().operation().matches(operations)).map(run -> run.service() + " "
                        + run.agent().operation() + " " + run.agent().environment().get("OCF_RESKEY_workers")).toList();
    }

    @Test
    void previewNamesTheRollAndWhatItInterrupts() {
        start();
        assertThat(preview(db(2))).containsExactly("! service:db restarts: port changes from 1 to 2; its instances"
                + " restart one at a time, that on n1 after a switchover; it moves to n2",
                "! service:app restarts: its dependency service:db is about to stop; it moves to n2");
        assertThat(preview(db(1).replace("\"all\"", "'2' max_restarts='1'"))).map(line -> line.split(": ")[0])
                .containsExactly("! service:db keeps running, but some resources change", "! reconfigure service:db",
                        "! stop the instance on n3", "service:app is left alone");
    }

    @Test
    void previewNamesTheReplicaThatAnOrderRestarts() {
        start();
        var restart = List.of(new Plan.Step(Plan.Action.RESTART, "db", "n3"));
        assertThat(cluster.preview(Optional.empty(), restart, Map.of()).services().getFirst().lines(node -> "n" + node))
                .startsWith("service:db on n1 keeps running, but some resources change: its instance on n3 restarts");
    }

    @Test
    void previewTakesInstancesWithoutAPrimaryAsRunning() {
        start(4, false, PROXY.formatted("port='1'"));
        assertThat(preview(PROXY.formatted("port='2'"))).anyMatch(FOLLOWS).startsWith(
                "! service:proxy keeps running, but some resources change: its instances restart one at a time",
                "! restart ocf:w: port changes from 1 to 2");
        assertThat(preview(PROXY.formatted("port='1' workers='2'"))).containsExactly(
                "service:proxy keeps running with the new values", "reconfigure ocf:w: workers is new: 2",
                "service:front is left alone");
        assertThat(preview(PROXY.formatted("port='1'").replace("\"all\"", "'all' nfslock='1'")))
                .anyMatch(FOLLOWS)
                .startsWith("! service:proxy restarts: its instances change, on all nodes; it starts again");
    }
}
