package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;

import java.util.List;
import java.util.Map;
import org.quorate.protocol.rgmanager.Instance;

/** A database on three nodes with an address on its primary. n1 has the best score, then n2. */
abstract class OnThreeDatabases {
    static final String DB = """
            <service name="db" instances="all" %s><db name="pg" port="1"/>
              <primary><ip address="10.0.0.1"/></primary></service>""";
    static final String META = "OCF_RESKEY_CRM_meta_";

    ServiceWorld cluster;
    World world;
    SimulatedDatabases databases;

    void start(boolean central, String attributes) {
        cluster = new ServiceWorld(central, DB.formatted(attributes));
        world = cluster.world;
        databases = world.databases;
        databases.scores.putAll(Map.of(1, "30", 2, "20"));
        cluster.pass(30);
        cluster.act(RELOCATE, "db", 1);
        cluster.pass(5);
        assertPrimary(1, 1, 2, 3);
        databases.calls.clear();
    }

    void start() {
        start(false, "");
    }

    void assertPrimary(int node, Integer... running) {
        assertThat(databases.promoted()).as(cluster::story).isEqualTo(node == 0 ? List.of() : List.of(node));
        assertThat(cluster.nodeOf("db")).as(cluster::story).isEqualTo(node);
        assertThat(databases.running()).as(cluster::story).containsExactly(running);
    }

    List<String> callsOn(int node) {
        return databases.calls.stream().filter(call -> call.startsWith("n" + node)).map(call -> call.substring(3))
                .toList();
    }

    List<String> states() {
        return cluster.instances().stream().map(Instance::state).toList();
    }
}
