package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.OutageMeter;
import org.quorate.systemtest.kit.Polling;
import org.quorate.walk.Journal;

/**
 * A power cut and a colleague at each kind of step, while a client measures the outage. node1 has the service, node2
 * gives the order, and node3 only watches. {@link FailedPatchTest} lets the steps themselves fail.
 */
@Tag("installed")
@Tag("nightly")
@Tag("part-steps")
class EveryStepTest extends OnDrilledCluster {
    private static final String PATCH = "node patch --node node1";
    private static final String COMMAND = " -- 'echo ran >> /var/runs; sleep 2'";
    private static final String ALL_ONLINE = "(?s)(Online[^\n]*rgmanager.*){3}";
    private static final Pattern DRAINED = Pattern.compile("(node.) stays drained");

    /** A step, a short walk that has it, and the node whose loss hurts it most. */
    enum Step {
        ASK("ask whether node1 has work", PATCH + " --only-if 'sleep 2'", 1),
        DRAIN("drain node1", PATCH, 2),
        RUN("run the command on node1", PATCH, 2),
        REBOOT("reboot node1", PATCH + " --reboot", 2),
        RESUME("resume node1", PATCH, 1),
        TRY("try services on node2", PATCH + " --node node2", 2),
        MOVE("run shop on node2", "drill --node node2", 1),
        RETURN("put shop back on node1", "drill --node node2", 1),
        FENCE("fence node1 by method 1", "drill --fence --node node1", 2);

        private final String words;
        private final String walk;
        private final int victim;

        Step(String words, String walk, int victim) {
            this.words = words;
            this.walk = walk;
            this.victim = victim;
        }

        boolean hasBegunIn(Journal journal) {
            return journal.indexes().anyMatch(index -> journal.step(index).words().equals(words)
                    && journal.beginning(index).isPresent());
        }
    }

    EveryStepTest() {
        super(Layout.THREE, "every-step");
    }

    @ParameterizedTest
    @EnumSource
    void aWalkEndsByItselfAfterAPowerCut(Step step) {
        Blade victim = node(step.victim);
        try (var meter = cluster.meter()) {
            walkTo(step);

            victim.powerOff();

            awaitClustat("node" + step.victim + " +[0-9] +Offline");
            cluster.await("the service is back", () -> cluster.owner().filter(one -> !one.equals(victim)).isPresent());
            victim.powerOn();
            awaitClustat(ALL_ONLINE);
            // The warning of a failover holds a walk up for ten minutes.
            quorate(3, "service clear shop");
            judge(quorate(3, "drill --continue"), meter);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aColleagueIsHeldOffAndCanAbort(Step step) {
        long began = System.nanoTime();
        int boots = cluster.boots().get(node(1));
        try (var meter = cluster.meter()) {
            long walk = walkTo(step).beganMs();
            cluster.await("the order to reboot", () -> step != Step.REBOOT
                    || NodeFiles.exists(node(1), "var/lib/cluster/patch-" + walk + "/rebooted"));
            // A short step would be over before the colleague has typed anything.
            signalDrivers("STOP");

            assertThat(quorate(3, 4, "node drain node3")).contains("it crosses 'quorate ", "step ");
            quorate(3, 0, "drill --abort --no-wait");

            signalDrivers("CONT");
            var report = quorate(3, "drill --continue");
            assertThat(report.out()).contains("It was aborted, and has cleaned up", step.words);
            if (step == Step.REBOOT) {
                cluster.await("the reboot", () -> NodeFiles.text(node(1), "var/log/boots").lines().count() > boots);
            }
            awaitClustat(ALL_ONLINE);
            judge(report, meter);
        }
        assertThat(cluster.fencedSince(began)).isSubsetOf(step == Step.FENCE ? "blade 1 off" : "");
        if (step.walk.startsWith("drill")) {
            assertThat(owner()).isEqualTo(node(1));
        }
    }

    private Journal walkTo(Step step) {
        cluster.nodes().forEach(node -> sh(node, ": > /var/runs"));
        cluster.await("the checks of the fence devices", cluster::fenceDevicesAreChecked);
        quorate(2, 0, step.walk + " --force --no-wait --hold 2 --timeout 3m"
                + (step.walk.startsWith(PATCH) ? COMMAND : ""));
        return Polling.await(step.words, Cluster.PATIENCE, Duration.ofMillis(20))
                .until(() -> storedWalk(node(3)).filter(step::hasBegunIn), Optional::isPresent).orElseThrow();
    }

    private void signalDrivers(String signal) {
        cluster.nodes().stream().filter(OnDrilledCluster::hasDriverProcess)
                .forEach(node -> node.run("sh", "-c", "kill -s " + signal + " " + DRIVER));
    }

    private void awaitClustat(String pattern) {
        Polling.await(pattern, Cluster.PATIENCE, Duration.ofMillis(500))
                .until(() -> node(3).run("clustat").out(), Pattern.compile(pattern).asPredicate());
    }

    /** A step may fail, but never by waiting out its limit. Only a node whose patch was cut short stays drained. */
    private void judge(Output report, OutageMeter meter) {
        assertThat(report.status()).isIn(0, 1);
        assertThat(report.out()).doesNotContain("internal error", "after 180 s", "still down");
        meter.assertAgreesWith(report.out());
        assertThat(cluster.owner()).isPresent();
        cluster.nodes().forEach(node -> assertThat(NodeFiles.text(node, "var/runs")).isIn("", "ran\n"));
        DRAINED.matcher(report.out()).results().map(found -> found.group(1)).findFirst().ifPresent(node -> {
            assertThat(report.out()).containsPattern("(run the command on|reboot) " + node + " +(failed|unfinished)");
            sh(node(3), "quorate node resume " + node);
        });
    }
}
