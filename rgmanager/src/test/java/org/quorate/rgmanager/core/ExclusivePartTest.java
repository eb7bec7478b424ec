package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;

/** A cluster.conf that was never validated gives one address to several services or instances. */
class ExclusivePartTest {
    private static final String DOMAINS = """
            <failoverdomains>
              <failoverdomain name="one" restricted="1"><failoverdomainnode name="n1"/></failoverdomain>
              <failoverdomain name="two" restricted="1"><failoverdomainnode name="n2"/></failoverdomain>
            </failoverdomains>""";

    @ParameterizedTest
    @ValueSource(strings = {"<service name='a' instances='all'><ip address='10.0.0.1'/></service>",
        "<service name='a' instances='all'><db name='d'/><ip address='10.0.0.1'/><primary/></service>",
        "<service name='a' domain='one'><ip address='10.0.0.1/24'/></service>"
                + "<service name='b' domain='two'><ip address='10.0.0.1/16'/></service>"})
    void theAddressRunsOnOneNode(String services) {
        var world = new World(new Random(1), 3, () -> Fixture.configuration(3, DOMAINS + services));
        pass(world);
        assertThat(holders(world)).hasSize(1);

        for (String service : List.of("a", "b")) {
            world.ask(world.node(1), new RgRequest.Act(ServiceRequest.DISABLE, ServiceName.parse(service), 0, false));
            pass(world);
            assertThat(holders(world)).hasSizeLessThan(2);
        }
        assertThat(holders(world)).as("a service that waits can be disabled").isEmpty();
    }

    private static List<Node> holders(World world) {
        return world.nodes().stream().filter(node -> node.running.values().stream()
                .anyMatch(resources -> resources.stream().anyMatch(name -> name.contains("10.0.0.1")))).toList();
    }

    private static void pass(World world) {
        world.runUntil(world.now().plus(Duration.ofMinutes(2)));
    }
}
