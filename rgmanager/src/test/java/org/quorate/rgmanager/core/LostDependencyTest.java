package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;

/** A frozen service is not recovered when its node fails, so what depends on it must stop. */
class LostDependencyTest {
    private static final String SERVICES = """
            <failoverdomains>
              <failoverdomain name="two" restricted="1"><failoverdomainnode name="n2"/></failoverdomain>
              <failoverdomain name="three" restricted="1"><failoverdomainnode name="n3"/></failoverdomain>
            </failoverdomains>
            <service name="db" domain="two"><ip address="10.0.0.1"/></service>
            <service name="web" domain="three" depend="service:db"><ip address="10.0.0.2"/></service>""";

    private final World world = new World(new Random(4), 3, () -> Fixture.configuration(1, 3, "", SERVICES));

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stopsItsDependents(boolean fencingMakesAnEpoch) {
        world.fencingIsAlwaysTold = true;
        world.fencingMakesAnEpoch = fencingMakesAnEpoch;
        pass();
        world.ask(world.node(1), new RgRequest.Act(ServiceRequest.FREEZE, ServiceName.parse("db"), 0, false));
        pass();
        assertThat(world.node(3).running).containsKey(ServiceName.parse("web"));

        world.crash(world.node(2));
        pass();

        assertThat(world.node(3).running).isEmpty();
    }

    private void pass() {
        world.runUntil(world.now().plus(Duration.ofSeconds(20)));
    }
}
