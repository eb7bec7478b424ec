package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Links;
import org.quorate.systemtest.kit.Polling;

/** Kills the command in each of its steps, and repeats it on another member. */
@Tag("installed")
@Tag("nightly")
@Tag("part-walks")
class InterruptedWalkTest extends OnDrilledCluster {
    private static final String KILL_AT = """
            setsid quorate %s > /tmp/walk 2>&1 < /dev/null &
            # The status could miss a short step.
            until grep -aqs 'it.is.at.step.%d.of' /var/lib/cluster/rgmanager.attributes; do
                kill -s 0 $! || { cat /tmp/walk >&2; exit 1; }
                sleep 0.1
            done
            kill -s KILL -- -$!""";

    InterruptedWalkTest() {
        super(Layout.THREE, "interrupted-walk");
    }

    private void killAt(int step, int node, String words) {
        node(node).run(Duration.ofMinutes(10), "sh", "-c", KILL_AT.formatted(words, step)).text();
        // A node may be joining just now, and the check then says that it does not know.
        String check = Polling.await("a check that knows the services", Cluster.PATIENCE, Duration.ofMillis(500))
                .until(() -> node(node).run(Cluster.PATIENCE, "quorate", "check", "-t", "20").out(),
                        text -> !text.contains("state of the services is unknown"));
        assertThat(check).contains("has not finished");
    }

    private void interruptEachStep(int steps, String words) {
        String before = sh(node(2), "sed 1d /etc/cluster/cluster.conf");
        IntStream.rangeClosed(1, steps).forEach(step -> killAt(step, 2 + step % 2, words));
        assertThat(quorate(2, 1, "drill --crash --force")).contains("has not finished");

        assertThat(quorate(2, 0, words)).contains("All steps have passed");

        assertThat(sh(node(2), "sed 1d /etc/cluster/cluster.conf")).isEqualTo(before);
    }

    @Test
    void aSignalPrintsHowToGoOn() {
        assertThat(sh(node(2), """
                quorate drill --force > /tmp/drill 2>&1 &
                until grep -qs '^Step 2' /tmp/drill; do sleep 0.1; done
                kill $!; wait; cat /tmp/drill""")).contains("interrupted; repeat the command");
        assertThat(quorate(3, 0, "drill --abort")).doesNotContain("interrupted;");
        assertThat(owner()).isEqualTo(node(1));
    }

    @Test
    void aDrillOfTheServices() {
        quorate(1, 4, "drill");
        interruptEachStep(3, "drill --force");

        assertThat(owner()).isEqualTo(node(1));
        assertThat(quorate(1, 0, "check -v -t 20")).contains("shop ran on node2", "shop ran on node3")
                .doesNotContain("has not run");
        sh(node(1), "quorate service set shop " + Layout.ADDRESS + " sleeptime=0");
        assertThat(quorate(1, 0, "check -v -t 20")).contains("node2 has not run shop").doesNotContain("ran on node2");
    }

    @Test
    void aDrillOfTheFencing() {
        interruptEachStep(4, "drill --fence --node node1 --force");

        assertThat(owner()).isEqualTo(node(1));
        assertThat(quorate(1, 0, "check -v -t 20")).contains("proven: method 1 fenced node1");
    }

    @Test
    void aPatch() {
        int boots = cluster.boots().get(node(1));

        interruptEachStep(4, "node patch --reboot --node node1 --force -- 'sleep 8; echo \"$0\" >> /var/patched'");

        assertThat(sh(node(1), "cat /var/patched")).hasLineCount(1);
        assertThat(cluster.boots().get(node(1))).isGreaterThan(boots);
    }

    @Test
    void aSplitNetworkCutsTheCommandOffAndTheMajorityGoesOn() {
        String words = "node patch --node node1 --force --"
                + " 'echo ran >> /var/split; until [ -e /var/healed ]; do sleep 0.1; done'";
        sh(node(2), "setsid quorate " + words + " > /tmp/walk 2>&1 < /dev/null &");
        cluster.await("the patch runs", () -> node(1).run("test", "-e", "/var/split").success());
        long split = System.nanoTime();

        node(2).links(Links.NONE);
        try {
            cluster.await("a node is fenced", () -> !cluster.fencedSince(split).isEmpty());
        } finally {
            node(2).links(Links.BOTH);
            sh(node(1), "touch /var/healed");
        }

        cluster.await("node2 is back",
                () -> node(3).run("sh", "-c", "clustat | grep 'node2 .*Online, rgmanager'").success());
        assertThat(cluster.fencedSince(split)).containsOnly("blade 2 off");
        assertThat(sh(node(3), "quorate service clear shop && quorate status")).contains("has not finished");
        assertThat(quorate(3, 0, words)).contains("All steps have passed");
        assertThat(sh(node(1), "cat /var/split")).hasLineCount(1);
    }

    @Test
    void aFailingPatchTouchesNoFurtherNodeAndKeepsASecondWalkOut() {
        assertThat(quorate(1, 1, "node patch --force -- quorate drill --force")).contains("a drill or patch is running",
                "run the command on node2, has failed").containsPattern("drain node3 +not taken");
        sh(node(1), "quorate node resume node2");
    }

    @Test
    void aNodeThatWasResumedMeanwhileIsNotFenced() {
        var boots = cluster.boots();
        node(1).run(Cluster.PATIENCE, "sh", "-c", KILL_AT.replace("is.at", "has.passed")
                .formatted("drill --fence --node node2 --force", 1)).text();
        sh(node(1), "quorate node resume node2 --force");

        assertThat(quorate(1, 1, "drill --fence --node node2 --force")).contains("somebody has resumed node2");
        assertThat(cluster.boots()).isEqualTo(boots);
    }

    @Test
    void aNodeThatTheAdministratorHasDrainedIsPatchedAloneAndStaysDrained() {
        sh(node(1), "quorate node drain node3");

        assertThat(quorate(1, 1, "node patch -n -- echo 'a b'")).contains("'a b'", "node3 is drained");
        quorate(1, 0, "node patch --node node3 --force -- touch '/var/a b'");

        assertThat(sh(node(3), "ls '/var/a b' && quorate status")).contains("node3 is drained");
        sh(node(1), "quorate node resume node3");
    }

    @Test
    void anAbortTakesTheDrainAndTheMoveBack() {
        quorate(1, 5, "drill --fence --node node1 --force");
        killAt(1, 2, "drill --fence --node node1 --force");

        quorate(3, 0, "drill --abort");

        assertThat(owner()).isEqualTo(node(1));
    }
}
