package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps that go wrong. A node's file /etc/broken makes the service's start fail there, and /etc/dying its run. */
@Tag("installed")
@Tag("nightly")
@Tag("part-patches")
class FailedPatchTest extends OnDrilledCluster {
    FailedPatchTest() {
        super(Layout.THREE, "failed-patch");
    }

    @BeforeAll
    void plantFaults() {
        cluster.nodes().forEach(node -> sh(node, """
                sed -i '1a [ $1 != start ] || [ ! -e /etc/broken ] || { echo "it is broken" >&2; exit 1; }\\
                [ $1 != start ] || [ ! -e /etc/dying ] || setsid -f sh -c "sleep 4; /etc/init.d/job stop" <&- >&- 2>&-
                ' /etc/init.d/job"""));
    }

    @AfterEach
    void repair() {
        cluster.nodes().forEach(node -> sh(node, "rm -f /etc/broken /etc/dying"));
    }

    @Test
    void aPatchThatBreaksTheServiceIsFoundOnTheFirstNode() {
        try (var meter = cluster.meter()) {
            String report = quorate(1, 1, "node patch --force -- ': > /etc/broken'");

            assertThat(report).contains("try services on node2, has failed", "it is broken",
                    "Patched: node2; not patched: node3, node1", "node2 stays drained").doesNotContain(": drain node3");
            meter.assertAgreesWith(report);
        }
        assertThat(owner()).isEqualTo(node(1));

        assertThat(sh(node(1), "quorate status")).contains("node2 is drained", "it may be unfit");
        quorate(1, 0, "node patch --node node2 --force -- rm /etc/broken");
        sh(node(1), "quorate node resume node2");
    }

    @Test
    void aCommandThatStartsACopyOfTheServiceFailsAndTheCopyIsEnded() {
        cluster.nodes().forEach(node -> sh(node, """
                install /dev/stdin /etc/init.d/mail <<'END'
                #!/bin/sh
                case $1 in start) : > /run/mail;; stop) rm -f /run/mail;; status) [ -e /run/mail ] || exit 3;; esac
                END"""));
        update(Layout.THREE.configuration().replace("</rm>",
                "<service name='mail'><script name='mail' file='/etc/init.d/mail'/></service></rm>"), "");
        try {
            cluster.awaitWell();

            assertThat(quorate(1, 1, "node patch --node node3 --hold 1 --force -- /etc/init.d/mail start"))
                    .contains("mail is active on node3, where the cluster has not started it", "node3 stays drained");
            assertThat(NodeFiles.exists(node(3), "run/mail")).isFalse();
        } finally {
            sh(node(3), "/etc/init.d/mail stop; quorate check --now || :; quorate node resume node3");
            update(Layout.THREE.configuration(), "--force");
        }
    }

    @Test
    void aDrainThatStrandsTheServiceIsTakenBackAtOnce() {
        List.of(2, 3).forEach(number -> sh(node(number), ": > /etc/broken"));
        try (var meter = cluster.meter()) {
            // The kit gives up after ten minutes.
            String report = quorate(1, 1, "node patch --node node1 --timeout 1h --force -- true");

            assertThat(report).contains("drain node1, has failed").containsPattern("shop .* runs on node1");
            meter.assertAgreesWith(report);
        }
    }

    @Test
    void aNodeWhoseCommandFailsDoesNotGetItsServiceBack() {
        preferNode1();
        try (var meter = cluster.meter()) {
            String report = quorate(2, 1, "node patch --node node1 --hold 1 --force -- ': > /etc/broken; exit 1'");

            assertThat(report).contains("quorate node resume node1").containsPattern("shop +[0-9.]+ s +1 ");
            meter.assertAgreesWith(report);
        } finally {
            sh(node(1), "rm /etc/broken; quorate node resume node1");
            update(Layout.THREE.configuration(), "");
        }
    }

    @Test
    void aResumeThatDrawsTheServiceToABrokenNodeFails() {
        preferNode1();
        try (var meter = cluster.meter()) {
            String report = quorate(2, 1, "node patch --node node1 --hold 1 --force -- ': > /etc/broken'");

            assertThat(report).contains("resume node1, has failed", "it is broken", "node1 stays drained")
                    .doesNotContain("still down");
            meter.assertAgreesWith(report);
        } finally {
            update(Layout.THREE.configuration(), "");
        }
    }

    @Test
    void aNodeThatThePatchHasLeftUnfitIsNotResumed() {
        try {
            assertThat(quorate(1, 1, "node patch --node node3 --timeout 20 --yes -- mv /etc/init.d/job /var/job"))
                    .contains("resume node3, has failed", "node3 is not fit for services", "node3 stays drained");
        } finally {
            sh(node(3), "mv /var/job /etc/init.d/job; quorate node resume node3");
        }
    }

    private void preferNode1() {
        update(Layout.THREE.configuration().replace("<service name=\"shop\">", """
                <failoverdomains><failoverdomain name="first" ordered="1">
                  <failoverdomainnode name="node1" priority="1"/>
                </failoverdomain></failoverdomains>
                <service name="shop" domain="first">"""), "");
        cluster.awaitWell();
    }

    @Test
    void aServiceThatCannotGoBackRunsElsewhere() {
        sh(node(1), ": > /etc/broken");
        try (var meter = cluster.meter()) {
            String report = quorate(2, 1, "drill --node node2 --hold 1 --force");

            assertThat(report).contains("put shop back on node1, has failed").doesNotContain("still down");
            meter.assertAgreesWith(report);
        }
    }

    @Test
    void aServiceThatDiesAfterAFewSecondsIsNotProven() {
        sh(node(2), ": > /etc/dying");

        assertThat(quorate(1, 1, "drill --node node2 --hold 6 --force")).contains("run shop on node2, has failed");

        assertThat(owner()).isEqualTo(node(1));
        assertThat(node(1).run("quorate", "check", "-v", "-t", "20").out()).contains("node2 has not run shop");
    }

    @Test
    void aColleagueIsWarnedAndANodeWhoseCommandFailsStaysDrained() {
        sh(node(1), """
                setsid quorate node patch --node node3 --force -- \\
                    'touch /run/began; until [ -e /run/go ]; do sleep 0.1; done; exit 3' > /tmp/walk 2>&1 < /dev/null &
                """);
        cluster.await("the command runs", () -> NodeFiles.exists(node(3), "run/began"));

        assertThat(sh(node(2), "quorate status")).contains("drained by quorate node patch")
                .doesNotContain("quorate node resume");
        for (String words : List.of("node resume node3", "node drain node3", "service move shop node2")) {
            assertThat(quorate(2, 4, words)).contains("it crosses 'quorate node patch");
        }
        sh(node(3), "touch /run/go");

        cluster.await("the patch ends",
                () -> NodeFiles.text(node(1), "tmp/walk").contains("quorate node resume node3"));
        assertThat(sh(node(2), "quorate status")).contains("node3 is drained", "it may be unfit");
        sh(node(3), "rm /run/go /run/began; quorate node resume node3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorate node drain node3", "ccs_tool maintenance node3 on"})
    void theDrainOfAColleagueIsNotLifted(String command) {
        assertThat(quorate(1, 0, "node patch --node node3 --force -- " + command))
                .contains("somebody else has drained node3");

        assertThat(sh(node(1), "quorate status")).contains("node3 is drained");
        sh(node(1), "quorate node resume node3");
    }

    @Test
    void aRefusedRebootShowsItsError() {
        sh(node(3), "cp /usr/sbin/reboot /var/reboot; sed -i '1a echo not over ssh >&2; exit 1' /usr/sbin/reboot");
        try (var meter = cluster.meter()) {
            String report = quorate(1, 1, "node patch --node node3 --reboot --timeout 1h --force");

            assertThat(report).contains("not over ssh", "node3 stays drained");
            meter.assertAgreesWith(report);
        } finally {
            sh(node(3), "cp /var/reboot /usr/sbin/reboot; quorate node resume node3");
        }
    }

    @Test
    void aRebootThatTheCommandHasScheduledIsAwaited() {
        int boots = cluster.boots().get(node(3));

        // As shutdown -r does under sysvinit.
        assertThat(quorate(1, 0, "node patch --node node3 --force -- "
                + "': > /run/shutdown.pid; setsid -f sh -c \"sleep 5; reboot\" <&- >&- 2>&-'"))
                .contains("the command has rebooted the node");

        assertThat(cluster.boots().get(node(3))).isEqualTo(boots + 1);
    }
}
