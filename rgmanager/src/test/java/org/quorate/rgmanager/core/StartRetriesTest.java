package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.FREEZE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RESTART;
import static org.quorate.protocol.rgmanager.ServiceRequest.UNFREEZE;
import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;
import static org.quorate.rgmanager.core.JobCluster.CENTRAL;

import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;

/** A service fails to start on every member, with and without central processing. */
class StartRetriesTest {
    private JobCluster cluster;

    /** Returns within a second of the end of the first round. */
    private void failEverywhere(String rm, String job) {
        cluster = new JobCluster(rm, job);
        cluster.world.exitCodes.put("start script:job", 1);
        cluster.kill(cluster.record().owner());
        for (int second = 0; second < 20 && !cluster.record().is(STOPPED); second++) {
            cluster.pass(1);
        }
        cluster.pass(1);
        assertThat(cluster.record().state()).as(cluster::log).isEqualTo(STOPPED);
    }

    private void mend() {
        cluster.world.exitCodes.clear();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", CENTRAL})
    void delayDoublesUpToFiveMinutesAndStartsOverAfterASuccess(String rm) {
        failEverywhere(rm, "");
        var delays = new ArrayList<Long>();
        for (int round = 0; round < 7; round++) {
            long before = cluster.starts();
            int seconds = 0;
            while (cluster.starts() == before && seconds < 400) {
                cluster.pass(1);
                seconds++;
            }
            cluster.pass(1);
            assertThat(cluster.starts() - before).as("each member is tried once").isEqualTo(3);
            delays.add(Math.round(seconds / 10.0) * 10);
        }
        assertThat(delays).containsExactly(10L, 20L, 40L, 80L, 160L, 300L, 300L);
        assertThat(cluster.waitsFor()).matches("the next attempt to start it, in 29\\d s; .*");

        mend();
        cluster.pass(300);
        assertThat(cluster.record().state()).isEqualTo(STARTED);

        cluster.world.exitCodes.put("start script:job", 1);
        cluster.act(RESTART, 0);
        assertThat(cluster.waitsFor()).matches("the next attempt to start it, in \\d s; .*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", CENTRAL})
    void attemptsOutliveEveryManagerThatSawThemBegin(String rm) {
        failEverywhere(rm, "");
        for (var node : cluster.world.nodes()) {
            cluster.world.crash(node);
            cluster.pass(8);
        }
        mend();
        cluster.pass(301);

        assertThat(cluster.record().state()).as(cluster::log).isEqualTo(STARTED);
    }

    @ParameterizedTest
    @CsvSource({"0, DISABLE, DISABLED", "0, STOP_USER, STOPPED", "1, DISABLE, DISABLED", "1, STOP_USER, STOPPED"})
    void administratorEndsTheAttempts(int central, ServiceRequest request, ServiceState state) {
        failEverywhere("central_processing='" + central + "'", "");
        assertThat(cluster.act(request, 0).result()).isEqualTo(ServiceResult.SUCCESS);
        mend();
        cluster.pass(600);

        assertThat(cluster.record().state()).as(cluster::log).isEqualTo(state);
        assertThat(cluster.waitsFor()).doesNotContain("next attempt");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", CENTRAL})
    void freezeAndLockHoldTheAttemptsBack(String rm) {
        failEverywhere(rm, "");
        mend();
        cluster.act(FREEZE, 0);
        cluster.pass(100);
        cluster.lockStarts(true);
        cluster.act(UNFREEZE, 0);
        cluster.pass(100);
        assertThat(cluster.runsOn()).isEmpty();

        cluster.lockStarts(false);
        assertThat(cluster.record().state()).as(cluster::log).isEqualTo(STARTED);
    }

    @ParameterizedTest
    @CsvSource({"restart, STARTED", "relocate, STARTED", "disable, STOPPED"})
    void failedEnableIsRepeatedUnlessThePolicyIsDisable(String recovery, ServiceState state) {
        cluster = new JobCluster("", "autostart='0' recovery='" + recovery + "'");
        cluster.world.exitCodes.put("start script:job", 1);
        assertThat(cluster.act(ENABLE, 0).result()).isEqualTo(ServiceResult.FAILURE);
        mend();
        cluster.pass(60);

        assertThat(cluster.record().state()).isEqualTo(state);
    }

    @Test
    void onlyTheFirstRoundIsNotified() {
        cluster = new JobCluster(3, "", "", "<notify program='/bin/true'/>");
        cluster.world.exitCodes.put("start script:job", 1);
        cluster.act(RESTART, 0);
        assertThat(cluster.world.notices).anyMatch(line -> line.startsWith("service:job is stopped"));
        cluster.world.notices.clear();

        cluster.pass(100);

        assertThat(cluster.world.notices).isEmpty();
    }

    @ParameterizedTest(name = "central {0}, disable on node {1}")
    @CsvSource({"0, 1", "0, 2", "0, 3", "1, 1", "1, 3"})
    void disableEndsARelocationAfterThePresentAttempt(int central, int node) {
        cluster = new JobCluster("central_processing='" + central + "'", "");
        long before = cluster.starts();
        cluster.world.exitCodes.put("start script:job", 1);
        cluster.world.durations.put("start script:job", Duration.ofSeconds(10));
        long relocation = cluster.ask(cluster.record().owner(), RELOCATE, 0);
        cluster.pass(2);

        long disable = cluster.ask(node, DISABLE, 0);
        cluster.pass(10);

        assertThat(cluster.answer(disable)).as(cluster::log).isNotNull();
        assertThat(cluster.answer(disable).result()).isEqualTo(ServiceResult.SUCCESS);
        assertThat(cluster.answer(relocation).result().code()).isNegative();
        cluster.pass(60);
        assertThat(cluster.record().state()).isEqualTo(DISABLED);
        assertThat(cluster.starts() - before).isEqualTo(1);
    }
}
