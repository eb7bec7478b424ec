package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Orders and placement on three nodes with default settings. The cases share the cluster, and build on each other. */
@Tag("installed")
@Tag("nightly")
@Tag("part-replicated")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReconcilerClusterTest {
    private static final String SERVICES = """
            <failoverdomains>
              <failoverdomain name="first" ordered="1"><failoverdomainnode name="node1" priority="1"/>
                <failoverdomainnode name="node2" priority="2"/></failoverdomain>
              <failoverdomain name="pair" restricted="1"><failoverdomainnode name="node1"/>
                <failoverdomainnode name="node2"/></failoverdomain>
            </failoverdomains>
            <check name="gw" program="test ! -e /run/no-gateway" interval="1" tko="1"/>
            <service name="proxy" instances="all"/>
            <service name="front" with="proxy" domain="first"><ip address="192.168.100.31"/></service>
            <service name="queue"/>
            <service name="vip" with="queue" require="gw"><ip address="192.168.100.32"/></service>
            <service name="prod" domain="pair" apart="test" importance="1"><ip address="192.168.100.33"/></service>
            <service name="test" domain="pair"><ip address="192.168.100.34"/></service>
            <service name="old"><ip address="192.168.100.35"/></service>
            <service name="manual" autostart="0"/>
            <service name="db"/>""";

    private Nodes nodes;

    @BeforeAll
    void boot(@TempDir Path folder) throws IOException {
        nodes = new Nodes(folder, "reconciler");
        nodes.awaitBoot();
        nodes.addService(SERVICES);
        nodes.sh(1, "ccs_tool set /cluster/rm/@keep_orders 1");
        await("front", "node1 +started");
        List.of("vip", "prod", "test", "old").forEach(service -> await(service, "node. +started"));
    }

    @AfterAll
    void end() throws IOException {
        if (nodes != null) {
            nodes.close();
        }
    }

    private String row(String service) {
        return nodes.clustat().lines().map(String::strip).filter(line -> line.startsWith("service:" + service + " "))
                .map(line -> line.split(" +", 2)[1]).findFirst().orElse("");
    }

    private void await(String service, String row) {
        nodes.await(service + " " + row, () -> row(service).matches(row));
    }

    private int ownerOf(String service) {
        return Integer.parseInt(row(service).replaceAll("\\D", ""));
    }

    @Test
    @Order(1)
    void leaderMovesWhenTheCheckOfItsFollowerFails() {
        int before = ownerOf("queue");

        nodes.sh(before, "touch /run/no-gateway");

        await("vip", "node[^" + before + "] +started");
        assertThat(ownerOf("queue")).isEqualTo(ownerOf("vip"));
        nodes.sh(before, "rm /run/no-gateway");
    }

    @Test
    @Order(2)
    void maintenanceEvictsTheLessImportantAndItsEndBringsAllBack() {
        nodes.sh(1, "ccs_tool maintenance node1 on");
        await("prod", "node2 +started");
        await("front", "node2 +started");
        await("test", ".* stopped");
        assertThat(nodes.run(3, "clustat --why test").out()).contains("apart from service:prod");

        nodes.sh(1, "ccs_tool maintenance node1 off");

        await("front", "node1 +started");
        await("test", "node1 +started");
    }

    @Test
    @Order(3)
    void maintenanceWithAWaitReturnsWhenTheServicesRunAgain() {
        assertThat(nodes.sh(3, "ccs_tool maintenance node1 on --wait; clustat")).contains("The cluster has settled")
                .containsPattern("service:front +node2 +started").containsPattern("service:prod +node2 +started");

        assertThat(nodes.sh(3, "ccs_tool maintenance node1 off; clusvcadm --wait; clustat"))
                .containsPattern("service:front +node1 +started").containsPattern("service:test +node1 +started");
    }

    @Test
    @Order(4)
    void banMovesAServiceAwayUntilItEnds() {
        nodes.sh(3, "clusvcadm --ban front -m node1 --for 1h --wait");
        assertThat(row("front")).matches("node2 +started");
        assertThat(nodes.sh(2, "clustat --why front")).contains("banned until");
        assertThat(nodes.run(1, "clusvcadm -r front -m node1").err()).contains("node1: banned");

        nodes.sh(2, "clusvcadm --ban front -m node1 --for 1");
        await("front", "node1 +started");
    }

    @Test
    @Order(5)
    void oneResourceIsUnmanagedAndRestarted() {
        String address = "192.168.100.31";
        String remove = "ip -o address | awk '/ " + address + "/ {system(\"ip address del \" $4 \" dev \" $2)}'";
        nodes.sh(3, "clusvcadm --unmanage front --resource " + address);
        nodes.sh(1, remove);
        assertThat(nodes.sh(1, "ip -o address")).doesNotContain(address);
        assertThat(nodes.sh(2, "clustat --why front")).contains("unmanaged: service:front/ip:" + address);

        nodes.sh(3, "clusvcadm --manage front --resource " + address + "; clusvcadm -R front --resource " + address
                + "; clusvcadm --reset-failures front --wait");

        assertThat(nodes.sh(1, "ip -o address")).contains(address);
        assertThat(nodes.sh(2, "clustat --why front")).contains("reset the failure counts");
    }

    @Test
    @Order(6)
    void daemonsOfAHandsOffNodeRestartUnderItsServices() {
        String front = "ip -o address | grep 192.168.100.31/";
        nodes.sh(2, "clusvcadm --hands-off -m node1");

        nodes.sh(1, Nodes.STOP_DAEMONS + "; " + front);
        assertThat(nodes.sh(2, "clustat --why front")).contains("node1 is hands-off");
        assertThat(nodes.run(2, front).out()).isEmpty();
        nodes.sh(1, Nodes.START_DAEMONS);
        nodes.awaitBoot();
        nodes.sh(2, "clusvcadm --hands-on -m node1");

        assertThat(row("front")).matches("node1 +started");
        assertThat(nodes.sh(1, front + "; dlm_tool lockdump rgmanager")).contains("service:front");
    }

    @Test
    @Order(9)
    void ordersOutlastAPowerCutOfAllNodes() {
        for (String order : List.of("-d old", "--ban prod -m node1", "-e manual", "-Z db")) {
            var answer = nodes.run(2, "clusvcadm " + order + " 2>&1");
            assertThat(answer.text()).contains("Success").doesNotContain("not stored");
        }

        Nodes.ALL.forEach(node -> nodes.blade(node).powerOff());
        Nodes.ALL.forEach(node -> nodes.blade(node).powerOn());

        await("front", "node1 +started");
        await("manual", "node. +started");
        await("prod", "node2 +started");
        assertThat(nodes.sh(1, "clustat --why prod")).containsPattern("node1 .* banned");
        assertThat(row("old")).endsWith("disabled");
        assertThat(row("db")).containsPattern("stopped +\\[Z]");
        assertThat(Nodes.ALL).noneMatch(node -> nodes.sh(node, "ip -o address").contains("192.168.100.35/"));
    }
}
