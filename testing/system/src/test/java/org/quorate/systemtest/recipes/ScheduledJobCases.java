package org.quorate.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.quorate.systemtest.kit.Needs;

/** The recipe for a scheduled job. */
interface ScheduledJobCases {
    ThreeNodes cluster();

    @Test
    default void aJobRunsOnlyWhereItsServiceRuns() throws IOException {
        Needs.programs("nginx", "socat");
        cluster().site().followGettingStarted("5");

        cluster().follow("scheduled-job.md", "Prepare", "Add the timer", "Test the failover");

        int owner = cluster().awaitHolder("192.168.100.30");
        cluster().rejoin();
        moveDuringARun(owner, 2);
    }

    /** The job now stays connected to the client for as long as it runs, so the client sees every run begin and end. */
    private void moveDuringARun(int from, int to) throws IOException {
        Queue<String> runs = new ConcurrentLinkedQueue<>();
        var listener = cluster().machines().site().client().start("socat", "-u", "TCP4-LISTEN:9000,fork",
                "SYSTEM:echo begin $SOCAT_PEERADDR; cat; echo end $SOCAT_PEERADDR");
        try {
            Thread.ofPlatform().daemon().name("runs").start(() -> listener.inputReader().lines().forEach(runs::add));
            cluster().machines().everywhere("echo 'sleep infinity | socat -u - TCP4:192.168.100.2:9000,retry=30'"
                    + " >> /usr/local/bin/report");
            cluster().machines().await("a run", () -> !runs.isEmpty());

            cluster().sh(from, "quorate service move web node" + to);

            cluster().machines().await("a run on the new owner", () -> runs.contains("begin 192.168.100.2" + to));
            assertThat(runs).containsExactly("begin 192.168.100.2" + from, "end 192.168.100.2" + from,
                    "begin 192.168.100.2" + to);
        } finally {
            listener.descendants().forEach(ProcessHandle::destroy);
            listener.toHandle().destroy();
        }
    }
}
