package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.FREEZE;
import static org.quorate.protocol.rgmanager.ServiceResult.FROZEN;
import static org.quorate.protocol.rgmanager.ServiceResult.INVALID;
import static org.quorate.protocol.rgmanager.ServiceResult.NO_NODE;
import static org.quorate.protocol.rgmanager.ServiceResult.NO_SERVICE;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceOrder.Ban;
import org.quorate.protocol.rgmanager.ServiceOrder.LiftBan;
import org.quorate.protocol.rgmanager.ServiceOrder.ResetFailures;
import org.quorate.protocol.rgmanager.ServiceOrder.RestartResource;
import org.quorate.protocol.rgmanager.ServiceOrder.SetManaged;
import org.quorate.protocol.rgmanager.ServiceResult;

/** What holds for all orders that RHCS does not have, in both modes of processing. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class EverydayOrdersTest extends OrderCases {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);

    EverydayOrdersTest(boolean central) {
        super(central);
    }

    @Test
    void ordersGoWithTheirService() {
        start(PLAIN);
        give(new Ban(WEB, 1, 0));
        give(new SetManaged(WEB, "app", false));
        assertSettles();

        cluster.update(DOMAINS);
        assertSettles();
        cluster.update(services);

        assertSettlesOn("web", 1);
        assertThat(cluster.why("web").waitsFor()).isEmpty();
    }

    @Test
    void refusesWhatCannotBeDone() {
        start(PLAIN.replace("helper", "10.0.0.2"));

        assertRefused(new ResetFailures(DB), NO_SERVICE, "has no service:db");
        assertRefused(new RestartResource(DB, "pg"), NO_SERVICE, "has no service:db");
        assertRefused(new Ban(WEB, 9, 0), NO_NODE, "has no node 9");
        assertRefused(new Ban(WEB, 0, 0), NO_NODE, "needs a node");
        assertRefused(new Ban(WEB, 1, Long.MAX_VALUE), INVALID, "at most ten years");
        assertRefused(new SetManaged(WEB, "web", false), INVALID, "it has ip:10.0.0.2, script:app, script:10.0.0.2");
        assertRefused(new RestartResource(WEB, "10.0.0.2"), INVALID, "ambiguous; write service:web/ip:10.0.0.2 or");
        cluster.act(FREEZE, "web", 0);
        assertRefused(new RestartResource(WEB, "app"), FROZEN, "is frozen");
        assertThat(changes()).isEmpty();
    }

    @Test
    void orderIsAnsweredWhenQuorumIsLost() {
        start(PLAIN);
        world.durations.put("stop script:app", Duration.ofSeconds(30));
        long client = world.order(world.node(3), new RestartResource(WEB, "app"));
        cluster.pass(1);

        world.cutOff(world.node(3));

        assertThat(((RgReply.Ended) cluster.answerTo(client)).result()).isEqualTo(ServiceResult.NO_QUORUM);
    }

    /** The world fails as soon as anything starts while it runs on another node. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void randomOrdersAndFaultsLeaveOneOwnerAndTheLastBan(long seed) {
        start(FIRST_SEED + seed, PLAIN + FOLLOWER);
        var chance = new Random(FIRST_SEED + seed);
        world.agentFailures = 0.03;
        for (int step = 0; step < 60; step++) {
            var node = world.node(1 + chance.nextInt(3));
            int other = 1 + chance.nextInt(3);
            var orders = List.of(new Ban(WEB, other, chance.nextInt(5)), new LiftBan(WEB, other),
                    new ResetFailures(WEB), new RestartResource(WEB, "app"),
                    new SetManaged(WEB, "app", chance.nextBoolean()));
            world.order(node, orders.get(chance.nextInt(orders.size())));
            world.runUntil(world.now().plus(Duration.ofMillis(chance.nextInt(chance.nextBoolean() ? 10 : 3000))));
            switch (chance.nextInt(15)) {
                case 0 -> world.crash(world.node(other));
                case 1 -> world.crashManager(world.node(other));
                default -> world.startManager(world.node(other));
            }
        }
        world.agentFailures = 0;
        // If two nodes have failed together, nobody has the quorum to fence them, so they must be switched on by hand.
        world.nodes().stream().filter(node -> !node.up).forEach(world::powerCycle);
        world.nodes().forEach(world::startManager);
        cluster.pass(90);

        List.of(new LiftBan(WEB, 0), new Ban(WEB, 1, 0), new Ban(WEB, 2, 0), new ResetFailures(WEB))
                .forEach(this::give);

        assertSettlesOn("web", 3);
    }
}
