package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.protocol.rgmanager.ServiceResult.SUCCESS;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceResult;

/** A base for tests of the orders that RHCS does not have. The domain "first" prefers n1, then n2. */
abstract class OrderCases {
    static final ServiceName WEB = ServiceName.parse("web");
    static final ServiceName DB = ServiceName.parse("db");
    static final String DOMAINS = """
            <failoverdomains><failoverdomain name="first" ordered="1"><failoverdomainnode name="n1" priority="1"/>
              <failoverdomainnode name="n2" priority="2"/><failoverdomainnode name="n3" priority="3"/>
            </failoverdomain></failoverdomains>""";
    static final String PLAIN = """
            <service name="web" domain="first" max_restarts="2" restart_expire_time="3600"><ip address="10.0.0.2"/>
              <script name="app"><script name="helper"/></script></service>""";
    static final String FOLLOWER = "<service name='vip' with='web'><script name='vip'/></service>";
    static final String REPLICATED = """
            <service name="db" instances="all"><db name="pg"/><primary><ip address="10.0.0.1"/></primary></service>""";

    final boolean central;
    ServiceWorld cluster;
    World world;
    String services;

    OrderCases(boolean central) {
        this.central = central;
    }

    boolean central() {
        return central;
    }

    void start(long seed, String text) {
        services = DOMAINS + text;
        cluster = new ServiceWorld(seed, 3, "keep_orders='1' central_processing='" + (central ? 1 : 0) + "'", services);
        world = cluster.world;
        world.databases.scores.putAll(Map.of(1, "30", 2, "20"));
        cluster.pass(30);
        if (text.contains(REPLICATED)) {
            cluster.act(RELOCATE, "db", 1);
        }
        assertSettles();
        world.calls.clear();
    }

    void start(String text) {
        start(4, text);
    }

    void give(ServiceOrder order) {
        var answer = cluster.order(order);
        assertThat(answer.result() + answer.why()).as(cluster::story).isEqualTo("SUCCESS");
    }

    void assertRefused(ServiceOrder order, ServiceResult result, String why) {
        var answer = cluster.order(order);
        assertThat(answer.why()).contains(why);
        assertThat(answer.result()).isEqualTo(result);
    }

    void assertSettles() {
        var answer = cluster.settle(60);
        assertThat(answer.result()).as(() -> answer.why() + "\n" + cluster.story()).isEqualTo(SUCCESS);
    }

    void assertSettlesOn(String service, int node) {
        assertSettles();
        assertThat(cluster.nodeOf(service)).as(cluster::story).isEqualTo(node);
    }

    List<String> changes() {
        return world.calls.stream().map(call -> call.agent().operation() + " " + call.agent().name())
                .filter(call -> !call.startsWith("status")).toList();
    }

    /** The process of a resource of web ends by itself. */
    void kill(String resource) {
        world.nodes().forEach(node -> node.running.getOrDefault(WEB, new TreeSet<>())
                .removeIf(path -> path.endsWith(resource)));
    }
}
