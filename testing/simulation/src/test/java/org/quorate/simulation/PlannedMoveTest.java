package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.simulation.fault.Drains;
import org.quorate.simulation.fault.FaultContext;
import org.quorate.simulation.fault.MoveFault;

/** Moves of a service with an address and a script, and so with three locks, from node 1 to node 2 of three. */
@Tag("part-seeds")
class PlannedMoveTest {
    private static final ServiceName WEB = ServiceName.parse("web");

    private static String conf(boolean central) {
        return Scenario.withServices(central ? 4 : 0, MovesScenario.SERVICES);
    }

    private static void begin(Script script) {
        script.withoutLockUsers();
        script.site().watchManagers(new LockOrder(script.site().servicesOf(script.site().config())));
        script.startAll();
        script.place(WEB.text(), 1);
    }

    /** A central move has one more exchange, the answer to the stop. */
    @ParameterizedTest(name = "central: {0}")
    @CsvSource({"false, 3", "true, 4"})
    void theTargetHasQueuedForItsLocksWhenTheStopEnds(boolean central, int expected) {
        Script.play(conf(central), script -> {
            begin(script);
            var exchanges = new Exchanges(WEB);
            script.site().watchManagers(exchanges);
            var counts = new ArrayList<Integer>();
            for (int target : List.of(2, 0, 2, 1)) {
                script.command(3, RELOCATE, WEB.text(), target);
                counts.add(exchanges.count());
            }
            var drains = new Drains(conf(central));
            drains.set(script.site(), List.of(new NodeId(1)));
            script.await("the drain has moved it", () -> script.isStarted(WEB.text(), 2));
            counts.add(exchanges.count());
            drains.set(script.site(), List.of());
            script.await("it has failed back", () -> script.isStarted(WEB.text(), 1));
            counts.add(exchanges.count());

            assertThat(counts).containsOnly(expected);
        });
    }

    @Tag("system")
    @Tag("nightly")
    @Tag("seeds")
    @ParameterizedTest
    @EnumSource
    void theServiceComesBackAfterAFaultOfEitherNodeAtEveryStep(MoveFault fault) {
        for (boolean central : List.of(false, true)) {
            for (int victim : List.of(1, 2)) {
                int step = 1;
                while (isReached(central, fault, victim, step)) {
                    step++;
                }
                assertThat(step).as("steps of a move").isGreaterThan(10);
            }
        }
    }

    /** Plays a move with a fault after a step, and returns whether the move has that many. */
    private static boolean isReached(boolean central, MoveFault fault, int victim, int step) {
        var reached = new boolean[1];
        Script.play(conf(central), script -> {
            begin(script);
            var world = script.site().world();
            var scene = new FaultContext(script.site(), world.chance().branch(),
                    world.time().now().plus(Duration.ofMinutes(1)));
            var steps = new MoveSteps(WEB, step,
                    () -> world.time().after(Duration.ZERO, () -> fault.hit(scene, script.node(victim))));
            script.site().watchManagers(steps);
            script.ask(3, RELOCATE, WEB.text(), 2);
            script.runFor(20);
            reached[0] = steps.count() >= step;
            script.await("it runs after " + fault + " of node " + victim + " at step " + step, () ->
                    IntStream.of(1, 2, 3).filter(node -> script.isStarted(WEB.text(), node)).count() == 1);
        });
        return reached[0];
    }
}
