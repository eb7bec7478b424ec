package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Links;
import org.quorate.demo.site.Output;

/** {@code quorate check} and the status commands on three nodes, as root and as another user. */
@Tag("installed")
@Tag("alone")
@Tag("nightly")
@Tag("part-predictions")
class CheckTest extends OneCluster {
    CheckTest() {
        super(Layout.THREE, "check");
    }

    @AfterEach
    void isWellAgain() {
        cluster.awaitWell();
    }

    private Blade spare() {
        return cluster.others(owner()).getLast();
    }

    private void change(String from, String to) {
        update(Layout.THREE.configuration().replace(from, to), "");
    }

    private void restore() {
        change("", "");
    }

    /** Both users get the problem, and root this cause. */
    private void reports(Blade node, int status, String title, String cause) {
        await().atMost(Duration.ofSeconds(40)).pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
            var root = node.run("quorate", "check");
            assertThat(root.out()).contains(title, cause);
            var user = Cluster.asNobody(node, "quorate check");
            assertThat(user.out()).contains(title);
            assertThat(List.of(root.status(), user.status())).as(user.out()).containsOnly(status);
        });
    }

    private void givesAVerdict(Blade node) {
        assertThat(Cluster.asNobody(node, "quorate check").out()).containsPattern("^(OK|WARNING|CRITICAL|UNKNOWN): ");
    }

    @Test
    void anyUserSeesTheStatusAndChangesNothing() {
        for (String command : List.of("clustat -x", "clustat -Q", "cman_tool status", "cman_tool nodes -a -f",
                "quorate check -v", "quorate check --if-down node" + owner().number())) {
            // The age of the tests and proofs moves on between two runs.
            String timeless = "out=$(" + command + ") && echo \"$out\" | sed 's/; fence devices.*//; /^proven/d'";
            assertThat(Cluster.asNobody(owner(), timeless)).isEqualTo(new Output(0,
                    owner().run("sh", "-c", timeless).out(), ""));
        }
        for (String command : List.of("clusvcadm -d shop", "cman_tool expected -e 2", "cman_tool leave force",
                "fence_tool leave", "ccs_config_dump")) {
            assertThat(Cluster.asNobody(owner(), command).status()).as(command).isNotZero();
        }
        cluster.nodes().forEach(this::givesAVerdict);
    }

    @Test
    void findsWhatIsWrongOnOtherNodes() {
        cluster.others(owner()).forEach(node -> sh(node, "mv /etc/init.d/job /etc/job"));
        sh(spare(), "mkdir -p /etc/rc3.d; ln -s ../init.d/job /etc/rc3.d/S50job; echo >> /etc/cluster/cluster.conf");
        reports(owner(), 1, "No other node has what shop needs", "it has no /etc/init.d/job");
        reports(owner(), 1, "A part of shop starts at boot on node" + spare().number(), "/etc/rc3.d/S50job");
        reports(owner(), 1, "is not the active one", "differs from the active version");
        sh(spare(), "rm /etc/rc3.d/S50job; truncate -s -1 /etc/cluster/cluster.conf");
        cluster.others(owner()).forEach(node -> sh(node, "mv /etc/job /etc/init.d/job"));
    }

    @Test
    void aHungMountIsUnknown() {
        sh(spare(), "mv /etc/init.d/job /san/job; ln -s /san/job /etc/init.d/job");
        spare().signal("san", "STOP");
        try {
            reports(owner(), 3, "whether node" + spare().number() + " could take over", "a mount or an agent may hang");
            givesAVerdict(spare());
            assertThat(sh(spare(), "cat /proc/$(cat /run/cluster/ccsd.pid)/task/*/comm || :"))
                    .containsOnlyOnce("inspect");
        } finally {
            spare().signal("san", "CONT");
            sh(spare(), "rm /etc/init.d/job; mv /san/job /etc/init.d/job");
        }
    }

    @Test
    void twoNodesOnOneOutletAreAWarning() {
        change("blade='2'", "blade='1'");
        reports(owner(), 1, "The fence settings have a mistake", "node2");
        restore();
    }

    @Test
    void aServiceThatTheClusterDisabledIsCritical() {
        cluster.nodes().forEach(node -> sh(node, """
                printf '#!/bin/sh\\n[ $1 != status ] || { echo login hunter2 >&2; exit 1; }\\n' > /etc/once
                chmod +x /etc/once"""));
        change("</rm>", "<service name='once' recovery='disable'><script name='once' file='/etc/once'>"
                + "<action name='status' interval='1'/></script></service></rm>");
        reports(spare(), 2, "once failed, and the cluster disabled it", "hunter2");
        assertThat(Cluster.asNobody(spare(), "quorate check --json; clustat --why once").out())
                .contains("Recent decisions").doesNotContain("hunter2");
        restore();
    }

    /** The wrong password keeps the node that is cut off alive. */
    @Test
    void everyMemberSaysWhyFencingFailsAndAMinorityKnowsNothing() {
        change("PASSW0RD\"", "wrong\" login_timeout=\"1\" shell_timeout=\"1\"");
        Blade lost = cluster.nodes().getLast();
        reports(lost, 1, "Fence device switch could not fence node3", "Cause: ");
        lost.links(Links.NONE);
        reports(lost, 3, "node3 sees no quorum", "Switch nothing off");
        cluster.others(lost).forEach(node -> reports(node, 2, "node3 is silent and not fenced yet", "method 1 failed"));
        lost.links(Links.BOTH);
        restore();
    }
}
