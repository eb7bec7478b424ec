package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.ServiceName;

/** The preferred node is fenced again and again. */
class FailbackDelayTest {
    private static final ServiceName WEB = ServiceName.parse("web");

    private final World world = new World(new Random(7), 3, () -> Fixture.configuration(3, """
            <failoverdomains><failoverdomain name="d" ordered="1">
              <failoverdomainnode name="n1" priority="1"/></failoverdomain></failoverdomains>
            <service name="web" domain="d"/>"""));

    @ParameterizedTest(name = "{0} failures, {1} s apart")
    @CsvSource({"4, 20, false", "12, 20, true", "12, 100, false"})
    void waitsOnlyForANodeThatKeepsFailingSoonAfterItJoins(int failures, int seconds, boolean delayed) {
        // Only fencings count, and by default the world tells of every second one.
        world.fencingIsAlwaysTold = true;
        for (int i = 0; i < failures; i++) {
            pass(seconds);
            world.crash(world.node(1));
        }
        pass(30);
        assertThat(world.holder(WEB)).isIn(delayed ? List.of(2, 3) : List.of(1));
        pass(60);
        assertThat(world.node(1).running).containsKey(WEB);
    }

    private void pass(int seconds) {
        world.runUntil(world.now().plus(Duration.ofSeconds(seconds)));
    }
}
