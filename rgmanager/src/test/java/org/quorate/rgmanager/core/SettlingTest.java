package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.FREEZE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RESTART;
import static org.quorate.protocol.rgmanager.ServiceResult.TRY_AGAIN;
import static org.quorate.protocol.rgmanager.ServiceResult.WARNING;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.protocol.rgmanager.Touched;

/** When the cluster counts as settled, in both modes of processing. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class SettlingTest extends OrderCases {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);

    SettlingTest(boolean central) {
        super(central);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void nothingHappensAfterTheClusterHasSettled(long seed) {
        start(FIRST_SEED + seed, PLAIN + FOLLOWER + REPLICATED);
        world.durations.put("start script:vip", Duration.ofSeconds(2));

        for (int[] maintained : List.of(new int[] {1}, new int[] {})) {
            cluster.update(services, maintained);
            assertSettlesOn("vip", 1 + maintained.length);
            world.calls.clear();
            assertThat(cluster.status().services()).allMatch(record -> record.is(ServiceState.STARTED));
            cluster.pass(30);
            assertThat(changes()).as(cluster::story).isEmpty();
        }
    }

    @Test
    void settlesOnlyAfterARollingRestart() {
        start(REPLICATED);

        cluster.update(services.replace("name=\"pg\"", "name='pg' port='2'"));

        assertSettles();
        assertThat(changes()).contains("stop 10.0.0.1");
        world.calls.clear();
        cluster.pass(60);
        assertThat(changes()).isEmpty();
    }

    @Test
    void failingStartsKeepItFromSettlingUntilTheServiceIsDisabled() {
        start(PLAIN);
        world.exitCodes.put("start script:app", 1);
        cluster.act(RESTART, "web", 0);

        assertThat(cluster.settle(3)).returns(TRY_AGAIN, RgReply.Ended::result).extracting(RgReply.Ended::why)
                .asString().startsWith("service:web is stopped, and waits for the next attempt");
        cluster.act(DISABLE, "web", 0);
        assertSettles();
    }

    @Test
    void settlesWithAWarningIfAServiceCannotLeaveItsNode() {
        start(PLAIN);
        cluster.act(FREEZE, "web", 0);
        cluster.update(services, 1);

        assertThat(cluster.settle(10)).isEqualTo(new RgReply.Ended(WARNING, 0,
                "service:web is started on n1, and waits for clusvcadm -U service:web, since it is frozen"));
    }

    @Test
    void doesNotSettleBeforeAVictimIsFenced() {
        start(PLAIN);
        world.fencingFails = true;
        world.crash(world.node(2));
        cluster.pass(1);

        assertThat(cluster.settle(1).why()).isEqualTo("n2 failed and is not fenced yet");
    }

    @Test
    void aNewResourceThatWaitsForItsLockKeepsItsCommandWaiting() {
        String address = "<ip address='10.0.0.9'/>";
        String other = "<service name='old'>%s<script name='old'/></service>";
        start(PLAIN + other.formatted(address));
        cluster.act(ServiceRequest.RELOCATE, "old", 3);
        cluster.act(ServiceRequest.FREEZE, "old", 0);
        var began = world.now();

        cluster.update(DOMAINS + PLAIN.replace("</service>", address + "</service>") + other.formatted(""));

        var web = Touched.ofServices(List.of(WEB));
        assertThat(cluster.settle(web, began, 10).why()).contains("has yet to start a new or changed resource");
        assertThat(cluster.settle(web, began, 30).result()).isEqualTo(ServiceResult.WARNING);
    }
}
