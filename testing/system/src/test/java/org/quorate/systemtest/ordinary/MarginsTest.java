package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.time.Duration;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Violations;

/** Real delays that end before their timeouts, on two nodes with a quorum disk. Each ends by the proposed command. */
@Tag("installed")
@Tag("nightly")
@Tag("part-predictions")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MarginsTest extends OneCluster {
    private static final String CHECK = "quorate check -t 20";

    MarginsTest() {
        super(Layout.DISK, "margins");
    }

    @AfterEach
    void hadOneOwner() {
        Violations.assertNone(cluster.service().twoOwners());
    }

    private Blade first() {
        return cluster.nodes().getFirst();
    }

    private Blade second() {
        return cluster.nodes().getLast();
    }

    private String exits(int status, String line) {
        var output = first().run(Cluster.PATIENCE, "sh", "-c", "exec 2>&1; " + line);
        System.out.println("# " + line + "\n" + output.out());
        assertThat(output.status()).as(output.out()).isEqualTo(status);
        return output.out();
    }

    private String awaitWarning(Blade node, String title) {
        String report = Awaitility.await(title).atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofSeconds(1))
                .until(() -> node.run("sh", "-c", CHECK).out(), text -> text.contains("warning: " + title));
        System.out.println(report);
        return report;
    }

    private void follow(String report, String command) {
        var advice = Pattern.compile(command.replace(" ", "\\s+")).matcher(report);
        assertThat(advice.find()).as(report).isTrue();
        exits(0, advice.group().replaceAll("\\s+", " "));
    }

    private void powerCycle() {
        cluster.nodes().forEach(Blade::powerOff);
        cluster.await("the service is down", () -> cluster.owner().isEmpty());
        cluster.nodes().forEach(Blade::powerOn);
        cluster.awaitHealth();
    }

    @Test
    void aPauseIsBlamedOnItsNodeAndOutlastsAPowerCut() {
        exits(0, "quorate config set totem token=14000");
        sh(second(), "pid=$(cat /run/cluster/cmand.pid); kill -STOP $pid; sleep 10.6; kill -CONT $pid");

        assertThat(awaitWarning(second(), "node2 has come close to the token timeout"))
                .containsPattern("node2 was silent for 1[0-3](\\.\\d)? of 14 s on 2")
                .doesNotContain("node1 has come close to the token");
        assertThat(exits(0, "quorate accept token-margin --for 1h --reason backup && " + CHECK + " | head -1"))
                .contains("but for accepted warnings");
        exits(0, "quorate accept token-margin --withdraw");

        powerCycle();

        String report = awaitWarning(first(), "node2 has come close to the token timeout");
        assertThat(Cluster.asNobody(second(), CHECK).out()).contains("node2 was silent for");
        assertThat(sh(second(), """
                cd /tmp
                openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=monitor -keyout key -out certificate
                ricci_admin -r trust certificate
                /etc/init.d/ricci start
                curl -sSk --noproxy '*' --retry 30 --retry-delay 1 --retry-connrefused --cert certificate --key key \
                    https://127.0.0.1:11111/metrics
                /etc/init.d/ricci stop""").replace("\"", ""))
                .containsPattern("longest_seconds\\{action=,kind=silence,part=,subject=node2} 1[0-3]\\.")
                .containsPattern("longest_seconds\\{action=,kind=silence,part=,subject=node1} [1-5]\\.")
                .contains("limit_seconds{action=,kind=silence,part=,subject=node2} 14.0\n",
                        "limit_seconds{action=start,kind=agent,part=script:job,subject=service:shop} 1800.0\n",
                        "limit_seconds{action=status,kind=fence,part=switch,subject=node1} 60.0\n")
                .containsPattern("limit_seconds\\{action=[^,]*,kind=disk,part=[^,]*,subject=node1}");
        assertThat(exits(4, "quorate config set totem token=10000"))
                .containsPattern("node2 was silent for [\\d.]+ s on .*, and its limit would be 10 s");
        follow(report, "quorate config set totem token=\\d+");
        assertThat(first().run("sh", "-c", CHECK).out()).doesNotContain("close to the token timeout");
    }

    @Test
    void aSlowFenceDeviceIsTimedInItsTestsAndInAFencing() {
        cluster.nodes().forEach(node -> sh(node, """
                printf '#!/bin/sh\\n[ $# -gt 0 ] || sleep 4.6\\nexec fence_bladecenter "$@"\\n' > /usr/sbin/fence_slow
                chmod +x /usr/sbin/fence_slow; sync"""));
        exits(0, "quorate config set fencedevice:switch agent=fence_slow login_timeout=6 power_timeout=6 --force");
        exits(0, "quorate node fence node2 --force");
        cluster.awaitHealth();

        awaitWarning(first(), "Fence device switch has come close to the timeout of reboot for node2");
        String report = awaitWarning(second(), "Fence device switch has come close to the timeout of status for");
        assertThat(report).containsPattern("reboot of node2 by switch took [\\d.]+ of 6 s");
        assertThat(Cluster.asNobody(first(), CHECK).out()).contains("Fence device switch has come close")
                .doesNotContain("of 6 s", "power_timeout");
        assertThat(exits(4, "quorate config set fencedevice:switch power_timeout=4"))
                .contains("reboot of node2 by switch took", "its limit would be 4 s");

        follow(report, "quorate config set fencedevice:switch power_timeout=\\d+");
        follow(report, "quorate config set fencedevice:switch login_timeout=\\d+");
        assertThat(first().run("sh", "-c", CHECK).out()).doesNotContain("Fence device switch has come close");
        exits(0, "quorate config set fencedevice:switch agent=fence_bladecenter login_timeout= power_timeout=");
    }

    /** It comes after the pause, whose shorter token timeout would bring its warning back. */
    @Test
    @Order(Integer.MAX_VALUE - 1)
    void aSlowQuorumDiskNeedsALongerTimeoutAndARestart() {
        exits(0, "quorate config set quorumd tko=12 totem token=30000");
        powerCycle();
        // A cycle counts once qdiskd has initialized, and the votes may come from the other node's sooner.
        cluster.await("node2's qdiskd", () -> sh(second(), "tac /var/log/cluster/qdiskd.log | sed '/Initializing/q'")
                .contains("Initialization complete"));
        sh(second(), "pid=$(cat /run/san.pid); kill -STOP $pid; sleep 9.2; kill -CONT $pid");

        String report = awaitWarning(first(), "node2 has come close to the timeout of the quorum disk");
        assertThat(report).containsPattern("node2 waited for the quorum disk for (9|10|11)(\\.\\d)? of 12 s");
        assertThat(exits(4, "quorate config set quorumd tko=8")).contains("its limit would be 8 s");

        follow(report, "quorate config set quorumd tko=\\d+ totem token=\\d+");
        assertThat(exits(1, CHECK)).contains("cluster.conf has a longer timeout already");
        Upkeep.stop(second());
        Upkeep.start(second());
        cluster.awaitHealth();
        cluster.await("the end of the warning", () -> first().run("sh", "-c", CHECK).out().startsWith("OK"));
    }

    /** A pipe without a writer hangs like a dead disk. It replaces the record, so this comes last. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aRecordThatHangsHoldsUpNoStartNoAnswerAndNoStop() {
        Upkeep.stop(second());
        sh(second(), "cd /var/lib/cluster; rm -f ccsd.margins; mkfifo ccsd.margins");
        Upkeep.start(second());
        cluster.awaitHealth();

        sh(second(), "echo 2 > /run/job.slow");
        exits(0, "quorate service move shop node2 && quorate service move shop node1");
        cluster.await("the slow stop", () -> first().run(Cluster.PATIENCE, "sh", "-c",
                "quorate service set shop job --limit stop=1 -n").out().contains("stop of script:job on node2 took"));

        var ccsd = NodeFiles.daemon(second(), "ccsd").orElseThrow();
        Upkeep.stop(second());
        assertThat(ccsd.lives()).isFalse();
        sh(second(), "test -p /var/lib/cluster/ccsd.margins; rm /var/lib/cluster/ccsd.margins /run/job.slow");
        Upkeep.start(second());
    }
}
