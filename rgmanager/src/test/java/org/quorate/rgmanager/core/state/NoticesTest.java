package org.quorate.rgmanager.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.Fixture;
import org.quorate.rgmanager.core.World;

/** Notifications, sent once for the whole cluster: three nodes and their managers on virtual time. */
class NoticesTest {
    private static final String WEB = """
            <failoverdomains><failoverdomain name="d" ordered="1" nofailback="1">
              <failoverdomainnode name="n2" priority="1"/><failoverdomainnode name="n3" priority="2"/>
            </failoverdomain></failoverdomains>
            <service name="web" domain="d"><ip address="10.0.0.1"/></service>""";

    private World world;

    private void begin(String attributes, String notify) {
        world = new World(new Random(4), 3, () -> Fixture.configuration(1, 3, attributes, notify + WEB));
        world.fencingIsAlwaysTold = true;
        pass(20);
    }

    private void pass(int seconds) {
        world.runUntil(world.now().plus(Duration.ofSeconds(seconds)));
    }

    private void act(ServiceRequest request, int target) {
        world.ask(world.node(1), new RgRequest.Act(request, ServiceName.parse("web"), target, false));
        pass(10);
    }

    @ParameterizedTest
    @CsvSource({"'', false", "'', true", "central_processing=\"1\", false", "central_processing=\"1\", true"})
    void notifiesOfAFailoverOnceAndInOrder(String attributes, boolean fencingMakesAnEpoch) {
        begin(attributes, "<notify program='/bin/told'/>");
        world.fencingMakesAnEpoch = fencingMakesAnEpoch;
        assertThat(world.notices).containsOnlyOnce("n1 joined", "n2 joined", "n3 joined",
                "service:web is started on n2");
        world.notices.clear();
        world.fencingIsAlwaysTold = true;
        world.crash(world.node(2));
        pass(40);
        assertThat(world.notices).containsOnlyOnce("n2 failed", "n2 is fenced", "service:web is started on n3",
                "n2 joined");
        assertThat(world.notices).containsSubsequence("n2 failed", "service:web is started on n3");
    }

    @Test
    void nextMemberTakesOverNotifying() {
        begin("", "<notify mail='root'/>");
        world.notices.clear();
        world.crash(world.node(1));
        pass(5);
        assertThat(world.notices).containsOnlyOnce("n1 failed");
        act(ServiceRequest.DISABLE, 0);
        world.crashManager(world.node(3));
        world.startManager(world.node(3));
        pass(20);
        assertThat(world.notices).containsOnlyOnce("n3 runs no services any more: its rgmanager ended", "n3 joined");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # conditions                                | told of a disabled service and a node that fails
          class='service'                           | service:web is disabled, last on n2
          class='service' service_state='disabled'  | service:web is disabled, last on n2
          class='service' service='other'           | -
          class='node' node_state='down'            | n3 failed, n3 is fenced
          class='node' node_clean='0'               | n3 failed
          class='node' node='n1'                    | -
        """)
    void conditionsAreThoseOfEvents(String conditions, String told) {
        begin("", "<notify program='/bin/told' " + conditions + "/>");
        world.notices.clear();
        act(ServiceRequest.DISABLE, 0);
        world.crash(world.node(3));
        pass(3);
        assertThat(String.join(", ", world.notices)).isEqualTo(told.equals("-") ? "" : told);
    }

    @ParameterizedTest
    @CsvSource({"proxy, 1 2 3", "service:proxy, 1 2 3", "proxy@2, 2"})
    void aServiceFilterIncludesItsInstances(String filter, String nodes) {
        begin("", "<notify program='/bin/told' class='service' service_state='started' service='" + filter + "'/>"
                + "<service name='proxy' instances='all'><script name='p' file='/etc/init.d/p'/></service>");

        assertThat(world.notices).containsExactlyInAnyOrderElementsOf(Stream.of(nodes.split(" "))
                .map(node -> "service:proxy@" + node + " is started on n" + node).toList());
    }
}
