package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceResult.FAILURE;
import static org.quorate.protocol.rgmanager.ServiceResult.INVALID;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.ServiceOrder.Ban;
import org.quorate.protocol.rgmanager.ServiceOrder.LiftBan;
import org.quorate.protocol.rgmanager.ServiceOrder.RestartResource;
import org.quorate.protocol.rgmanager.ServiceOrder.SetManaged;

/** Orders that restart or unmanage one resource, in both modes of processing. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class ResourceOrdersTest extends OrderCases {
    ResourceOrdersTest(boolean central) {
        super(central);
    }

    @ParameterizedTest
    @ValueSource(strings = {"app", "script:app", "service:web/script:app"})
    void restartsOneResourceWithWhatIsNestedInIt(String name) {
        start(PLAIN + FOLLOWER);

        give(new RestartResource(WEB, name));

        assertSettles();
        assertThat(changes()).containsExactly("stop helper", "stop app", "start app", "start helper");
    }

    @Test
    void restartsAResourceOfThePrimaryButNoInstance() {
        start(REPLICATED);

        give(new RestartResource(DB, "10.0.0.1"));

        assertThat(changes()).containsExactly("stop 10.0.0.1", "start 10.0.0.1");
        assertRefused(new RestartResource(DB, "pg"), INVALID, "has no resource pg in <primary>");
    }

    @Test
    void failedStopOfAResourceLeavesTheServiceWhole() {
        start(PLAIN);
        world.exitCodes.put("stop script:app", 1);

        assertRefused(new RestartResource(WEB, "app"), FAILURE, "could not be stopped");

        cluster.pass(30);
        assertThat(changes()).containsExactly("stop helper", "stop app", "start app", "start helper");
    }

    @Test
    void failedStartOfAResourceIsRecovered() {
        start(PLAIN);
        world.exitCodes.put("start script:app on 1", 1);

        assertRefused(new RestartResource(WEB, "app"), FAILURE, "did not start again");

        assertSettlesOn("web", 2);
    }

    @Test
    void unmanagedResourceIsNeitherCheckedNorRepaired() {
        start(PLAIN);
        give(new SetManaged(WEB, "app", false));
        kill("app");
        kill("helper");
        world.crashManager(world.node(1));
        world.calls.clear();
        world.startManager(world.node(1));
        cluster.pass(60);

        assertThat(world.calls).extracting(call -> call.agent().name()).containsOnly("10.0.0.2");
        assertThat(cluster.why("web").waitsFor()).endsWith("unmanaged: service:web/script:app");
        assertRefused(new RestartResource(WEB, "helper"), INVALID, "script:helper is unmanaged");

        give(new SetManaged(WEB, "app", true));
        cluster.pass(20);
        assertThat(changes()).contains("start app");
    }

    @Test
    void checkThatRunsWhenTheOrderComesDoesNotCount() {
        start(PLAIN);
        world.durations.put("status script:app", Duration.ofSeconds(60));
        cluster.pass(20);

        give(new SetManaged(WEB, "app", false));
        kill("app");
        cluster.pass(90);

        assertThat(changes()).isEmpty();
    }

    @Test
    void unmanagedResourceMovesWithItsServiceButNotForAPreference() {
        start(PLAIN);
        give(new SetManaged(WEB, "app", false));

        give(new Ban(WEB, 1, 0));
        assertSettlesOn("web", 2);
        assertThat(changes()).containsSubsequence("stop app", "start app");
        give(new LiftBan(WEB, 1));
        assertSettlesOn("web", 2);

        give(new SetManaged(WEB, "app", true));
        assertSettlesOn("web", 1);
    }
}
