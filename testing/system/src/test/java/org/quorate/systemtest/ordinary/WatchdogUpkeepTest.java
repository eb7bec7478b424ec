package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Together;
import org.quorate.systemtest.kit.Violations;

/** Planned work on two nodes with an arbiter and watchdogs. None of it may reset a node. */
@Tag("installed")
@Tag("nightly")
@Tag("part-nodes")
class WatchdogUpkeepTest extends OneCluster {
    /** Longer than the lease, the watchdog's timeouts and the others' wait for it. */
    private static final Duration PAST_A_RESET = Duration.ofSeconds(26);

    WatchdogUpkeepTest() {
        super(Layout.ARBITER, "watchdog-upkeep");
    }

    private void disturbsNothing(Consumer<Blade> work) {
        var run = cluster.service().run().orElseThrow();
        var boots = cluster.boots();

        work.accept(run.owner());
        cluster.awaitHealth();

        assertThat(cluster.service().run()).contains(run);
        assertThat(cluster.boots()).isEqualTo(boots);
        Violations.assertNone(cluster.service().twoOwners());
        cluster.awaitWell();
    }

    @Test
    void theArbiterIsRemovedAndAddedAgain() {
        disturbsNothing(owner -> {
            update(Layout.ARBITER.configuration().replaceFirst("<quorumd[^>]*>", ""), "");
            cluster.await("its vote is gone", () -> sh(owner, "cman_tool status").contains("Total votes: 2\n"));
            Trouble.lasts(PAST_A_RESET);
            update(Layout.ARBITER.configuration(), "");
            cluster.nodes().forEach(node -> sh(node, "/etc/init.d/cman start"));
        });
    }

    @Test
    void thePeerLosesItsPowerWhileTheArbiterIsSlow() {
        var run = cluster.service().run().orElseThrow();
        Blade peer = cluster.others(run.owner()).getFirst();
        cluster.signalArbiter("STOP");
        peer.powerOff();
        Trouble.lasts(Duration.ofSeconds(3));
        cluster.signalArbiter("CONT");
        Trouble.lasts(PAST_A_RESET);
        peer.powerOn();
        cluster.awaitHealth();
        assertThat(cluster.service().run()).contains(run);
        cluster.awaitWell();
    }

    @Test
    void aMoveWaitsForAStopThatTakesLongerThanTheWatchdog() {
        var boots = cluster.boots();
        Blade from = owner();
        sh(from, "echo " + PAST_A_RESET.toSeconds() + " > /run/job.slow; clusvcadm -r shop; rm /run/job.slow");
        cluster.awaitHealth();
        assertThat(owner()).isNotSameAs(from);
        assertThat(cluster.boots()).isEqualTo(boots);
    }

    @Test
    void theNodesStopOneAfterTheOther() {
        var boots = cluster.boots();
        cluster.nodes().forEach(Upkeep::stop);
        Trouble.lasts(PAST_A_RESET);
        assertThat(cluster.boots()).isEqualTo(boots);
        Together.forEach(cluster.nodes(), Upkeep::start);
        cluster.awaitHealth();
        cluster.awaitWell();
    }

    @Test
    void theDaemonsOfAHandsOffOwnerStopForLongerThanTheWatchdogWaits() {
        disturbsNothing(owner -> {
            sh(owner, "clusvcadm --hands-off");
            cluster.awaitProblem("hands-off");
            Upkeep.stop(owner);
            Trouble.lasts(PAST_A_RESET);
            Upkeep.start(owner);
            sh(owner, "clusvcadm --wait; clusvcadm --hands-on");
        });
    }
}
