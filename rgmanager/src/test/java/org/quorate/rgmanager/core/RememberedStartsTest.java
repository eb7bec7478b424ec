package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.FREEZE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RESTART;
import static org.quorate.protocol.rgmanager.ServiceRequest.UNFREEZE;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.prediction.Preview;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.rgmanager.core.attribute.Sightings;

/** A node on which a start has failed is tried last, until something says that it may work. */
@ParameterizedClass(name = "central processing: {0}")
@MethodSource(ProcessingModes.CENTRAL)
class RememberedStartsTest {
    private static final String DOMAINS = """
            <failoverdomains><failoverdomain name='d' ordered='1' nofailback='1'>
              <failoverdomainnode name='n1' priority='1'/><failoverdomainnode name='n3' priority='2'/>
              <failoverdomainnode name='n2' priority='3'/></failoverdomain>
              <failoverdomain name='second'><failoverdomainnode name='n2'/></failoverdomain></failoverdomains>""";
    private static final String A = "<service name='a' domain='d'><script name='a'/></service>";

    @Parameter
    private boolean central;
    private ServiceWorld cluster;

    private void boot(String services) {
        cluster = new ServiceWorld(central, DOMAINS + services);
        cluster.pass(30);
        cluster.world.exitCodes.put("start script:a on 3", 1);
    }

    /** The service runs on n1 again, and its start would now succeed everywhere. */
    private void failOnThird() {
        boot(A);
        cluster.act(RELOCATE, "a", 3);
        cluster.act(RELOCATE, "a", 1);
        cluster.world.exitCodes.clear();
        assertThat(cluster.sightings()).containsExactly("START_FAILED on 3");
    }

    private void drain(String services, int... nodes) {
        cluster.update(DOMAINS + services, nodes);
        cluster.pass(90);
    }

    @Test
    void outlastsTimeAPauseAnotherUpdateAndAPowerCutOfAllNodes() {
        failOnThird();
        cluster.pass(700);
        cluster.act(FREEZE, "a", 0);
        cluster.act(UNFREEZE, "a", 0);
        drain(A + "<service name='b'/>");
        cluster.world.nodes().forEach(cluster.world::powerCycle);
        cluster.pass(200);
        assertThat(cluster.sightings()).containsExactly("START_FAILED on 3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "definition", "removal", "clear"})
    void endsBy(String what) {
        failOnThird();
        switch (what) {
            case "start" -> assertThat(cluster.act(RELOCATE, "a", 3).owner()).isEqualTo(3);
            case "definition" -> drain(A.replace("script name='a'", "script name='other'"));
            case "removal" -> drain("");
            default -> cluster.order(new ServiceOrder.ResetFailures(ServiceName.parse("a")));
        }
        cluster.pass(5);
        assertThat(cluster.sightings()).isEmpty();
        assertThat(cluster.world.node(1).attributes.values()).noneMatch(Sightings::isOne);
    }

    @Test
    void theNodeRanksLastAndIsStillTried() {
        failOnThird();
        assertThat(cluster.why("a").nodes().getLast().reason()).contains("its last start on n3 has failed");
        assertThat(cluster.act(RELOCATE, "a", 0).owner()).isEqualTo(2);
        cluster.act(RELOCATE, "a", 1);
        drain(A, 1);
        assertThat(cluster.nodeOf("a")).isEqualTo(2);
        drain(A, 1, 2);
        assertThat(cluster.nodeOf("a")).isEqualTo(3);
    }

    @Test
    void thePredictionDoesNotCountOnTheNode() {
        failOnThird();
        var draft = Fixture.maintained(2, 3, central ? JobCluster.CENTRAL : "", DOMAINS + A, 1, 2);
        assertThat(cluster.preview(draft)).singleElement().matches(Preview::strands);
    }

    @Test
    void aLessImportantServiceGivesWay() {
        String services = A.replace("domain=", "importance='10' apart='b' domain=")
                + "<service name='b' domain='second'><script name='b'/></service>";
        boot(services);
        drain(services, 1);
        assertThat(List.of(cluster.nodeOf("a"), cluster.nodeOf("b"))).as(cluster.story()).containsExactly(2, 3);
    }

    @Test
    void aLeaderMovesForItsFollower() {
        String services = A.replace("domain='d'", "with='c'")
                + "<service name='c' domain='d'><script name='c'/></service>";
        boot(services);
        drain(services, 1);
        assertThat(List.of(cluster.nodeOf("a"), cluster.nodeOf("c"))).as(cluster.story()).containsExactly(2, 2);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void aFollowerThatFailsEverywhereMovesItsLeaderOnceToEachNode(long seed) {
        cluster = new ServiceWorld(seed, 3, central, DOMAINS + A.replace("domain='d'", "with='c'")
                + "<service name='c' domain='d'><script name='c'/></service>");
        cluster.pass(30);
        cluster.world.exitCodes.put("start script:a", 1);
        cluster.world.calls.clear();
        cluster.act(RESTART, "a", 0);
        cluster.pass(300);
        assertThat(cluster.world.calls).filteredOn(call -> call.agent().line().equals("[start] script:c"))
                .as(cluster::story).hasSize(2);
    }
}
