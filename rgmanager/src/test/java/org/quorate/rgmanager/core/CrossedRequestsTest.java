package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.testing.Sample;

/** Orders on several nodes for a service that starts nowhere, so that the nodes ask each other to start it. */
class CrossedRequestsTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final int SEEDS = Integer.getInteger("quorate.seeds", 50);
    private static final List<ServiceRequest> ORDERS =
            List.of(ServiceRequest.ENABLE, ServiceRequest.RESTART, ServiceRequest.RELOCATE);

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        vm:g        | vm:g        | <vm name='g'/>
        service:web | ip:10.0.0.1 | <service name='web'><ip address='10.0.0.1'/></service>
        """)
    void everyOrderIsAnsweredAndTheServiceComesBack(String service, String resource, String definition) {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + Sample.of(SEEDS); seed++) {
            var chance = new Random(seed);
            var world = new World(chance, 3, () -> Fixture.configuration(3, definition));
            pass(world, 15_000);
            world.exitCodes.put("start " + resource, 1);

            // A relocation refuses other requests, which makes a cycle rarer.
            boolean moves = seed % 2 == 0;
            var clients = new ArrayList<Long>();
            for (int order = 0; order < 12; order++) {
                var request = ORDERS.get(chance.nextInt(moves ? 3 : 2));
                int target = moves && request != ServiceRequest.RESTART ? chance.nextInt(4) : 0;
                clients.add(world.ask(world.node(1 + chance.nextInt(3)),
                        new RgRequest.Act(request, ServiceName.parse(service), target, false)));
                pass(world, chance.nextInt(200));
            }
            pass(world, 120_000);

            assertThat(world.answers).as("seed %d", seed).containsKeys(clients.toArray(Long[]::new));
            world.exitCodes.clear();
            pass(world, 900_000);
            assertThat(world.nodes()).as("seed %d", seed)
                    .filteredOn(node -> node.running.containsKey(ServiceName.parse(service))).hasSize(1);
        }
    }

    private static void pass(World world, int millis) {
        world.runUntil(world.now().plus(Duration.ofMillis(millis)));
    }
}
