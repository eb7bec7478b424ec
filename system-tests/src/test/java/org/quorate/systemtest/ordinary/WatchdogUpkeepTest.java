package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.BladeWatchdog;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.TwoOwners;

/** Planned work on two nodes with an arbiter and watchdogs. None of it may reset a node or touch the service. */
@Tag("installed")
@Tag("nightly")
class WatchdogUpkeepTest {
    /** Longer than the lease, the watchdog's timeouts and the others' wait for it. */
    private static final Duration PAST_A_RESET = Duration.ofSeconds(26);

    @TempDir
    private static Path folder;
    private static Cluster cluster;
    private static int version = 1;

    @BeforeAll
    static void boot() throws IOException {
        Needs.programs("bindfs", "arping");
        BladeWatchdog.require();
        Needs.namespaces(false);
        cluster = Cluster.build(Layout.ARBITER, folder);
        cluster.boot();
    }

    @AfterAll
    static void close() throws IOException {
        try (var closing = cluster) {
            if (closing != null) {
                closing.report(Path.of("target", "watchdog-upkeep"));
            }
        }
    }

    private static void disturbsNothing(Consumer<Blade> work) {
        var run = cluster.service().run().orElseThrow();
        var boots = cluster.boots();

        work.accept(run.owner());
        cluster.awaitHealth();

        assertThat(cluster.service().run()).contains(run);
        assertThat(cluster.boots()).isEqualTo(boots);
        TwoOwners.assertNone(cluster.service().twoOwners());
        cluster.awaitWell();
    }

    private static void update(Blade node, String removed) {
        sh(node, "cat > /tmp/new.conf <<'END'\n" + Layout.ARBITER.configuration().replaceFirst(removed, "")
                .replace("config_version=\"1", "config_version=\"" + ++version) + "END\nccs_tool update /tmp/new.conf");
    }

    @Test
    void theArbiterIsRemovedAndAddedAgain() {
        disturbsNothing(owner -> {
            update(owner, "<quorumd[^>]*>");
            cluster.await("its vote is gone", () -> sh(owner, "cman_tool status").contains("Total votes: 2\n"));
            Trouble.lasts(PAST_A_RESET);
            update(owner, "");
            cluster.nodes().forEach(node -> sh(node, "/etc/init.d/cman start"));
        });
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
