package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.Instance;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.attribute.NodeAttribute;

/** Services with a number of instances, on four nodes. */
class InstanceCountTest {
    private static final String META = "OCF_RESKEY_CRM_meta_";
    private static final String DOMAINS = """
            <failoverdomains><failoverdomain name="back" ordered="1">
              <failoverdomainnode name="n4" priority="1"/><failoverdomainnode name="n3" priority="2"/>
              <failoverdomainnode name="n2" priority="3"/></failoverdomain></failoverdomains>""";

    private ServiceWorld cluster;
    private World world;
    private SimulatedDatabases databases;

    private static String db(String count, String inside) {
        return DOMAINS + "<service name='db' domain='back' instances='" + count + "'><db name='pg' port='1'/>" + inside
                + "</service>";
    }

    /** The service is added when all nodes are there, so that the order in which they join plays no part. */
    private void start(boolean central, String services) {
        cluster = new ServiceWorld(4, 4, central, "");
        world = cluster.world;
        databases = world.databases;
        cluster.pass(10);
        cluster.update(services);
        cluster.pass(30);
        databases.calls.clear();
    }

    private void assertRunsOn(Integer... nodes) {
        assertThat(databases.running()).as(cluster::story).containsExactly(nodes);
    }

    private List<String> changes() {
        return databases.calls.stream().filter(call -> call.matches("n. \\w+")).toList();
    }

    @ParameterizedTest(name = "instances={0}")
    @CsvSource({"1, 4", "2, 3 4", "3, 2 3 4", "4, 1 2 3 4", "9, 1 2 3 4"})
    void domainChoosesTheNodes(String count, String nodes) {
        start(false, db(count, ""));
        assertRunsOn(Stream.of(nodes.split(" ")).map(Integer::valueOf).toArray(Integer[]::new));
        assertThat(databases.variables.get("n4 start"))
                .containsEntry(META + "clone_max", String.valueOf(nodes.split(" ").length));
    }

    @Test
    void servicesWithoutADomainSpread() {
        start(false, """
                <service name="a" instances="2"><script name="a"/></service>
                <service name="b" instances="2"><script name="b"/></service>""");
        assertThat(cluster.instances()).filteredOn(Instance::runs).extracting(Instance::node)
                .containsExactlyInAnyOrder(1, 2, 3, 4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lostInstanceIsReplacedAfterTheFencingAndDoesNotMoveBack(boolean central) {
        start(central, db("2", ""));
        world.fencingFails = true;
        world.crash(world.node(4));
        cluster.pass(60);
        assertThat(changes()).isEmpty();

        world.powerCycle(world.node(4));
        cluster.pass(120);
        // Every rgmanager that starts stops what may be left on its node.
        assertThat(changes()).containsExactly("n2 start", "n4 stop");
        assertThat(cluster.instances()).extracting(Instance::state, Instance::note).containsExactly(
                tuple("stopped", "spare"), tuple("started", ""), tuple("started", ""), tuple("stopped", "spare"));
    }

    @Test
    void instanceInMaintenanceOrBannedIsReplaced() {
        start(false, db("2", ""));
        cluster.update(db("2", ""), 4);
        cluster.pass(10);
        databases.write(world.node(1), NodeAttribute.of(3, "ban-service:db", false, Optional.of("1")), _ -> { });
        cluster.pass(10);
        assertThat(changes()).containsExactly("n4 stop", "n2 start", "n3 stop", "n1 start");

        assertThat(cluster.act(ServiceRequest.CONVALESCE, "db", 3).result()).isEqualTo(ServiceResult.SUCCESS);
        assertThat(cluster.act(ServiceRequest.RESTART, "db", 3).why()).contains("n3 is a spare node");
        assertThat(cluster.act(ServiceRequest.RESTART, "db", 0).result()).isEqualTo(ServiceResult.SUCCESS);
        assertRunsOn(1, 2);
    }

    @Test
    void crashedInstanceRestartsInPlaceOnceAndIsThenReplaced() {
        start(false, db("2", ""));
        for (int crash = 0; crash < 2; crash++) {
            databases.state(world.node(4)).clear();
            cluster.pass(20);
        }
        cluster.pass(300);
        assertThat(changes()).containsExactly("n4 stop", "n4 start", "n4 stop", "n2 start");
        assertThat(cluster.instances().getLast().state()).isEqualTo("stopped");
        assertThat(cluster.instances().getLast().note()).startsWith("spare; its last instance failed: ");
    }

    @Test
    void spareThatCannotStartIsPassedOver() {
        start(false, db("2", ""));
        world.exitCodes.put("start db:pg on 2", 1);
        cluster.update(db("2", ""), 4);
        cluster.pass(5);
        assertRunsOn(1, 3);
    }

    @Test
    void changedNumberTouchesOnlyTheDifferenceAndThePrimaryStays() {
        start(false, db("all", "<primary/>"));
        cluster.act(ServiceRequest.RELOCATE, "db", 1);
        databases.scores.put(2, "50");
        cluster.pass(10);
        databases.calls.clear();
        for (String count : List.of("2", "1", "2")) {
            cluster.update(db(count, "<primary/>"));
            cluster.pass(10);
        }
        assertThat(changes()).containsExactlyInAnyOrder("n3 stop", "n4 stop", "n2 stop", "n4 start")
                .endsWith("n2 stop", "n4 start");
        assertThat(databases.promoted()).containsExactly(1);
    }

    @Test
    void replicaIsPromotedBeforeASpareStarts() {
        start(false, db("2", "<primary/>"));
        databases.scores.putAll(Map.of(3, "", 2, "1000"));
        cluster.pass(10);
        world.node(4).staysOff = true;
        world.crash(world.node(4));
        cluster.pass(60);
        assertThat(changes()).as(cluster::story).isEmpty();

        databases.scores.put(3, "1");
        cluster.pass(20);
        assertThat(changes()).containsExactly("n3 promote", "n2 start");
    }

    @Test
    void coldStartUsesTheNodesThatHadTheData() {
        start(false, db("2", "<primary/>"));
        cluster.update(db("2", "<primary/>"), 4);
        cluster.pass(20);
        cluster.update(db("2", "<primary/>"), 4, 3);
        cluster.pass(20);
        cluster.update(db("2", "<primary/>"));
        cluster.pass(20);
        assertRunsOn(1, 2);

        world.nodes().forEach(world::crashManager);
        world.nodes().forEach(node -> node.running.clear());
        world.nodes().forEach(node -> node.remembered = List.of());
        databases.calls.clear();
        world.nodes().reversed().forEach(world::startManager);
        cluster.pass(60);
        assertRunsOn(1, 2);
        assertThat(changes()).doesNotContain("n3 start", "n4 start");
        assertThat(databases.promoted()).hasSize(1);
    }

    @Test
    void spareIsPromotedOnlyByForce() {
        start(false, db("2", "<primary/>"));
        cluster.act(ServiceRequest.DISABLE, "db", 0);
        cluster.update(db("2", "<primary/>"), 3, 4);
        cluster.pass(5);
        assertThat(cluster.act(ServiceRequest.ENABLE, "db", 1).why()).contains("n1: the data was last on n4 and n3");
        assertRunsOn();

        assertThat(cluster.act(ServiceRequest.FORCE, "db", 1).owner()).isEqualTo(1);
        cluster.pass(10);
        assertRunsOn(1, 2);
    }

    @Test
    void formerDataNodeIsNoCandidateAfterASpareWasForced() {
        start(false, db("2", "<primary/>"));
        cluster.act(ServiceRequest.DISABLE, "db", 0);
        cluster.update(db("2", "<primary/>"), 2, 3, 4);
        cluster.pass(5);
        assertThat(cluster.act(ServiceRequest.FORCE, "db", 1).owner()).isEqualTo(1);
        cluster.act(ServiceRequest.DISABLE, "db", 0);
        cluster.update(db("2", "<primary/>"));
        cluster.pass(5);

        assertThat(cluster.act(ServiceRequest.ENABLE, "db", 0).owner()).isEqualTo(1);
    }
}
