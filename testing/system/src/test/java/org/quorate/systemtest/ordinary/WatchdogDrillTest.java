package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A drill of two nodes that have an arbiter and watchdogs. */
@Tag("installed")
@Tag("nightly")
@Tag("part-drill")
class WatchdogDrillTest extends OnDrilledCluster {
    WatchdogDrillTest() {
        super(Layout.ARBITER, "watchdog-drill");
    }

    @Test
    void onlyADeviceThatResetsItsNodeIsProven() {
        sh(node(1), "touch /srv/shared/watchdog.broken");
        assertThat(quorate(1, 1, "drill --fence --force")).contains("fence node2 by its watchdog, has failed");
        sh(node(1), "rm /srv/shared/watchdog.broken");
        cluster.awaitWell();
        assertThat(quorate(1, 0, "check -v -t 20")).doesNotContain("the watchdog reset");

        sh(node(1), "echo slow > /srv/shared/watchdog.driver");
        quorate(1, 0, "drill --fence --node node2 --force");

        assertThat(quorate(2, 0, "check -v -t 20")).contains("the watchdog reset node2");

        // node2 has booted with a device that needs more than twice the configured timeout.
        assertThat(sh(node(2), "cat /var/log/cluster/cmand.log")).contains("with a timeout of 10 s");
        quorate(1, 0, "drill --fence --node node2 --force");
    }
}
