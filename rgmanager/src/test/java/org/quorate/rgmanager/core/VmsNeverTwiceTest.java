package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;

/** VMs on the way while members die, are cut off and lose their quorum: none runs twice. */
class VmsNeverTwiceTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final int SEEDS = Integer.getInteger("quorate.seeds", 20) * Integer.getInteger("quorate.factor", 1);
    private static final List<ServiceName> VMS = List.of(new ServiceName("vm:g"), new ServiceName("vm:h"));
    private static final List<ServiceRequest> REQUESTS = List.of(ServiceRequest.MIGRATE, ServiceRequest.MIGRATE,
            ServiceRequest.MIGRATE, ServiceRequest.ENABLE, ServiceRequest.ENABLE, ServiceRequest.RELOCATE,
            ServiceRequest.RESTART, ServiceRequest.DISABLE);

    @Test
    void noVmRunsTwice() {
        storms(SEEDS, (_, _) -> { });
    }

    /** So many that another manager often is the first to be back, and alone. */
    @Test
    void noVmRunsTwiceIfAllWitnessesDieAfterMigration() {
        storms(SEEDS, VmsNeverTwiceTest::whoKnowsDies);
    }

    @Test
    void theyWouldIfNobodyTriedTheirSecondLocks() {
        assertThatThrownBy(() -> storms(100, (world, chance) -> {
            world.arrivalsAreForgotten = true;
            whoKnowsDies(world, chance);
        })).hasMessageContaining("is started on node");
    }

    private static void whoKnowsDies(World world, Random chance) {
        world.sent = source -> {
            if (chance.nextInt(3) != 0) {
                world.crash(source);
            }
            for (var node : world.nodes()) {
                if (chance.nextInt(4) != 0) {
                    world.crashManager(node);
                    world.at(Duration.ofMillis(chance.nextInt(5000)), () -> world.startManager(node));
                }
            }
        };
    }

    private static void storms(int seeds, BiConsumer<World, Random> before) {
        long first = Long.getLong("quorate.seed", FIRST_SEED + 1);
        for (long seed = first; seed < first + seeds; seed++) {
            var chance = new Random(seed);
            var world = new World(chance, 3, () -> Fixture.configuration(3, "<vm name='g'/><vm name='h'/>"));
            before.accept(world, chance);
            try {
                trouble(world, chance);
                world.runUntil(world.now().plus(Duration.ofSeconds(60)));
                for (var vm : VMS) {
                    assertThat(world.nodes()).filteredOn(n -> n.running.containsKey(vm)).as("%s", vm)
                            .hasSizeLessThan(2);
                }
                calm(world);
            } catch (AssertionError | RuntimeException broken) {
                throw new AssertionError("seed " + seed + ": " + broken.getMessage() + "\n"
                        + String.join("\n", world.story), broken);
            }
        }
    }

    /** Where all nodes and managers are there, each VM runs or is off, and nobody expects it any more. */
    private static void calm(World world) {
        if (world.nodes().stream().anyMatch(n -> !n.up || n.cutOff)) {
            return;
        }
        world.nodes().forEach(world::startManager);
        if (world.agentFailures > 0) {
            // What did not start anywhere is stopped, by its policy.
            world.agentFailures = 0;
            world.runUntil(world.now().plus(Duration.ofSeconds(60)));
            VMS.forEach(vm -> world.ask(world.node(1),
                    new RgRequest.Act(ServiceRequest.ENABLE, vm, 0, false)));
        }
        world.runUntil(world.now().plus(Duration.ofSeconds(60)));
        var seen = (RgReply.Services) world.answers.get(world.ask(world.node(1), new RgRequest.ServicesQuery()));
        assertThat(seen.services()).hasSameSizeAs(VMS).allSatisfy(vm -> {
            var runsOn = world.nodes().stream().filter(n -> n.running.containsKey(vm.name())).map(n -> n.id)
                    .toList();
            if (vm.is(FAILED)) {
                // Its agent said that it did not stop, or did not get away: it is for the administrator to look.
                assertThat(runsOn).as("%s", vm).hasSizeLessThan(2);
                return;
            }
            if (vm.is(DISABLED)) {
                assertThat(runsOn).as("%s", vm).isEmpty();
            } else {
                assertThat(vm.state()).isEqualTo(STARTED);
                assertThat(runsOn).as("%s", vm).containsExactly(vm.owner());
                assertThat(world.holder(vm.name())).as("%s", vm).isEqualTo(vm.owner());
            }
            assertThat(world.expecting(vm.name())).as("who expects %s", vm).isEmpty();
        });
    }

    private static void trouble(World world, Random chance) {
        world.runUntil(world.now().plus(Duration.ofSeconds(8)));
        world.agentFailures = chance.nextInt(3) * 0.2;
        for (int i = 0; i < 40; i++) {
            // Most of it while something is still under way.
            world.runUntil(world.now().plus(Duration.ofMillis(chance.nextInt(chance.nextBoolean() ? 60 : 1500))));
            var node = world.node(1 + chance.nextInt(3));
            switch (chance.nextInt(14)) {
                case 0 -> world.crash(node);
                case 1 -> world.cutOff(node);
                case 2, 3 -> {
                    world.crashManager(node);
                    world.at(Duration.ofMillis(chance.nextInt(3000)), () -> world.startManager(node));
                }
                default -> world.ask(node, new RgRequest.Act(REQUESTS.get(chance.nextInt(REQUESTS.size())),
                        VMS.get(chance.nextInt(2)), chance.nextInt(4), false));
            }
        }
    }
}
