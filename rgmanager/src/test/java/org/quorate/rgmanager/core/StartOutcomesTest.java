package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;

/** The answer to a request that meets another attempt to start its service, in both modes of processing. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class StartOutcomesTest extends OrderCases {
    private static final String DISABLED = "<service name='web' autostart='0'><script name='app'/></service>";

    StartOutcomesTest(boolean central) {
        super(central);
    }

    @ParameterizedTest
    @EnumSource(names = {"ENABLE", "RESTART", "RELOCATE"})
    void noRequestSucceedsForAServiceThatFailsEverywhere(ServiceRequest second) {
        for (int millis = 0; millis < 1500; millis += 70) {
            start(millis, DISABLED);
            world.exitCodes.put("start script:app", 1);
            world.durations.put("start script:app", Duration.ofMillis(200));
            world.durations.put("stop script:app", Duration.ofMillis(200));

            var answers = cross(second, millis);

            assertThat(answers).as(cluster::story).noneMatch(answer -> answer.result().exitStatus() == 0);
        }
    }

    @Test
    void anEnableThatMeetsAStartIsAnsweredWhenTheServiceRuns() {
        start(DISABLED);
        world.durations.put("start script:app", Duration.ofSeconds(20));
        ask(1, ServiceRequest.ENABLE);
        cluster.pass(2);

        long second = ask(2, ServiceRequest.ENABLE);
        cluster.pass(10);

        assertThat(world.answers).doesNotContainKey(second);
        var answer = (RgReply.Ended) cluster.answerTo(second);
        assertThat(answer.result()).isEqualTo(ServiceResult.RUNNING);
        assertThat(answer.owner()).isEqualTo(cluster.nodeOf("web"));
    }

    @Test
    void anEnableThatMeetsALongStartGetsNoSuccessBeforeItsEnd() {
        start(DISABLED);
        world.durations.put("start script:app", Duration.ofSeconds(80));
        ask(1, ServiceRequest.ENABLE);
        cluster.pass(2);
        var began = world.now();

        var answer = (RgReply.Ended) cluster.answerTo(ask(2, ServiceRequest.ENABLE));

        // The event master takes one request after the other, so there the second one waits for the first.
        if (began.until(world.now()).toSeconds() < 75) {
            assertThat(answer.result()).isEqualTo(ServiceResult.TRY_AGAIN);
            assertThat(answer.why()).contains("another attempt is still under way");
        } else {
            assertThat(answer.result()).isEqualTo(ServiceResult.RUNNING);
        }
    }

    @Test
    void aMoveWhoseTargetLosesPowerIsAnsweredByTheRecovery() {
        for (int seed = 0; seed < 12; seed++) {
            start(seed, DISABLED);
            cluster.answerTo(ask(2, ServiceRequest.ENABLE));
            int home = cluster.nodeOf("web");
            int target = home == 3 ? 1 : 3;
            world.durations.put("start script:app", Duration.ofSeconds(20));
            long move = world.ask(world.node(home), new RgRequest.Act(ServiceRequest.RELOCATE, WEB, target, false));
            cluster.pass(5);
            // A target that returns at once may still get the service, when the request is repeated.
            world.node(target).staysOff = true;

            world.crash(world.node(target));

            var answer = (RgReply.Ended) cluster.answerTo(move);
            assertThat(answer.why()).as(cluster::story).doesNotContain("try again when")
                    .doesNotContainPattern("(n\\d): \\1\\b");
            if (answer.result() == ServiceResult.SUCCESS) {
                assertThat(answer.owner()).isEqualTo(cluster.nodeOf("web")).isNotEqualTo(target);
            }
        }
    }

    @Test
    void aMoveThatEndsElsewhereSaysWhyItsTargetHasRefused() {
        start(DISABLED);
        cluster.answerTo(ask(2, ServiceRequest.ENABLE));
        int target = cluster.nodeOf("web") == 3 ? 1 : 3;
        world.exitCodes.put("start script:app", 1);
        world.durations.put("start script:app", Duration.ofSeconds(4));
        world.durations.put("stop script:app", Duration.ofSeconds(4));
        long move = world.ask(world.node(2), new RgRequest.Act(ServiceRequest.RELOCATE, WEB, target, false));
        cluster.pass(10);
        world.exitCodes.clear();

        var answer = (RgReply.Ended) cluster.answerTo(move);

        assertThat(answer.owner()).as(cluster::story).isNotEqualTo(target);
        assertThat(answer.why()).contains("did not start on n" + target);
    }

    private List<RgReply.Ended> cross(ServiceRequest second, int afterMillis) {
        long first = ask(1, ServiceRequest.ENABLE);
        world.runUntil(world.now().plus(Duration.ofMillis(afterMillis)));
        long other = ask(2 + afterMillis / 70 % 2, second);
        return List.of((RgReply.Ended) cluster.answerTo(first), (RgReply.Ended) cluster.answerTo(other));
    }

    private long ask(int node, ServiceRequest request) {
        return world.ask(world.node(node), new RgRequest.Act(request, WEB, 0, false));
    }
}
