package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;

/** An update moves a resource between two services of one node. The world fails on a start that is overlooked. */
class PartHandoverTest {
    private static final ServiceName TAKER = ServiceName.parse("a");
    private static final ServiceName GIVER = ServiceName.parse("b");
    private static final String SERVICES = """
            <service name="a"><ip address="10.0.0.1"/>%s</service>
            <service name="b"><ip address="10.0.0.2"/>%s</service>""";
    private static final String MOVED = "<ip address='10.0.0.3'/>";

    private final World world = new World(new Random(1), 1,
            () -> Fixture.configuration(1, 1, "", SERVICES.formatted("", MOVED)));

    @Test
    void aRestartGoesOnWhenTheUpdateFreesItsLock() {
        pass(Duration.ofSeconds(20));
        world.durations.put("stop ip:10.0.0.2", Duration.ofSeconds(5));
        world.ask(world.node(1), new RgRequest.Act(ServiceRequest.RESTART, TAKER, 0, false));
        world.ask(world.node(1), new RgRequest.Act(ServiceRequest.RESTART, GIVER, 0, false));
        pass(Duration.ofMillis(20));

        world.configure(() -> Fixture.configuration(2, 1, "", SERVICES.formatted(MOVED, "")));
        pass(Duration.ofSeconds(20));

        assertThat(world.node(1).running).containsOnlyKeys(TAKER, GIVER);
    }

    private void pass(Duration time) {
        world.runUntil(world.now().plus(time));
    }
}
