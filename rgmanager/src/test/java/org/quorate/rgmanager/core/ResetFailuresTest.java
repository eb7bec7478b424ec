package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.RESTART;
import static org.quorate.protocol.rgmanager.ServiceResult.SUCCESS;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.ServiceOrder.ResetFailures;
import org.quorate.protocol.rgmanager.ServiceState;

/** The order that forgets failures, in both modes of processing. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class ResetFailuresTest extends OrderCases {
    ResetFailuresTest(boolean central) {
        super(central);
    }

    @Test
    void resetForgetsRestartsWithoutAnOutage() {
        start(PLAIN);
        for (int round = 0; round < 2; round++) {
            for (int failure = 0; failure < 2; failure++) {
                kill("app");
                cluster.pass(20);
            }
            assertSettlesOn("web", 1);
            world.calls.clear();

            give(new ResetFailures(WEB));

            assertThat(changes()).isEmpty();
            assertThat(cluster.why("web").policy().restarts()).isZero();
            assertThat(cluster.why("web").record().restarts()).isZero();
        }
    }

    @Test
    void resetForgetsTheRestartsOfASubtree() {
        start(PLAIN.replace("name=\"app\"",
                "name='app' __independent_subtree='1' __max_restarts='1' __restart_expire_time='3600'"));

        for (int round = 0; round < 2; round++) {
            kill("app");
            cluster.pass(20);
            give(new ResetFailures(WEB));
        }

        assertThat(changes()).containsSubsequence("start app", "start app").doesNotContain("stop 10.0.0.2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "instances='all'"})
    void resetEndsThePauseAfterFailedStarts(String attribute) {
        start("<service name='web' " + attribute + "><script name='app'/></service>");
        world.exitCodes.put("start script:app", 1);
        kill("app");
        cluster.act(RESTART, "web", 0);
        cluster.pass(200);
        world.exitCodes.clear();
        assertThat(cluster.settle(1).why()).contains("the next attempt");

        give(new ResetFailures(WEB));

        assertThat(cluster.settle(2).result()).as(cluster::story).isEqualTo(SUCCESS);
        assertThat(cluster.status().services()).allMatch(record -> record.is(ServiceState.STARTED));
    }
}
