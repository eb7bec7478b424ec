package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Quorum is lost at every moment of a configuration change. Nothing of that change may affect the next one. */
class InterruptedChangeTest {
    private static final String BEFORE = "<service name='web'><ip address='10.0.0.1'/></service>";
    private static final String AFTER = """
            <service name='web'><ip address='10.0.0.1'/><ip address='10.0.0.2'/></service>
            <service name='mail'><ip address='10.0.0.3'/></service>""";
    private static final Duration RECOVERY = Duration.ofSeconds(20);

    @Test
    void nextUpdateQueuesNoStartLeftFromTheInterruptedOne() {
        for (int millis = 0; millis < 300; millis += 5) {
            var world = new World(new Random(1), 3, () -> Fixture.configuration(1, 3, BEFORE));
            pass(world, RECOVERY);
            var others = world.nodes().stream().filter(node -> node.running.isEmpty()).toList();
            world.configure(() -> Fixture.configuration(2, 3, AFTER));
            pass(world, Duration.ofMillis(millis));
            others.forEach(world::crash);
            pass(world, RECOVERY);
            others.forEach(world::powerCycle);
            pass(world, RECOVERY);
            world.story.clear();

            world.configure(() -> Fixture.configuration(3, 3, AFTER));
            pass(world, RECOVERY);

            assertThat(world.story).as("quorum lost after %d ms", millis)
                    .anyMatch(line -> line.contains("applying configuration version 3"))
                    .noneMatch(line -> line.contains("its new resources"));
        }
    }

    private static void pass(World world, Duration time) {
        world.runUntil(world.now().plus(time));
    }
}
