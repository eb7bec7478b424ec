package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;

/** A cluster's first start, in the order of RHEL 5 and 6, meets one obstacle after another. Each is named. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class FirstStartTest {
    private static final String CONFIGURATION = """
            <cluster name="first" config_version="1">
              <totem join="60"/>
              <fence_daemon post_join_delay="0"/>
              <clusternodes>
                <clusternode name="amcluster1" nodeid="1">FENCE</clusternode>
                <clusternode name="amcluster2" nodeid="2">FENCE</clusternode>
                <clusternode name="amcluster3" nodeid="3">FENCE</clusternode>
              </clusternodes>
              <fencedevices><fencedevice name="broken" agent="/bin/false"/></fencedevices>
              <rm>
                <service name="web"><script name="web" file="/etc/init.d/worker-web"/></service>
                <service name="store" domain="misspelt"><nosuch name="disk"/></service>
                <service name="busy" autostart="0"><script name="busy" file="/etc/init.d/busy"/></service>
              </rm>
            </cluster>
            """.replace("FENCE", "<fence><method name='1'><device name='broken'/></method></fence>");

    @TempDir
    private static Path folder;
    private static Machines machines;
    private static Blade one;
    private static Blade two;

    @BeforeAll
    static void startOneOfThreeNodes() throws Exception {
        machines = Machines.boot(folder, 3);
        one = machines.machine(1);
        two = machines.machine(2);
        for (Blade machine : List.of(one, two)) {
            machines.install(Build.TREE, machine);
            Files.writeString(machine.root().orElseThrow().resolve("etc/cluster/cluster.conf"), CONFIGURATION);
        }
        Files.writeString(one.root().orElseThrow().resolve("etc/init.d/busy"),
                "#!/bin/sh\n[ $1 = start ] || exit 0\necho port 80 is in use >&2\nexit 1\n");
        machines.sh(one, "chmod +x /etc/init.d/busy && ulimit -Sn 1000 && FENCE_JOIN=no /etc/init.d/cman start"
                + " && /etc/init.d/rgmanager start");
    }

    @AfterAll
    static void close() throws IOException {
        if (machines != null) {
            try (Machines ending = machines) {
                ending.report(Path.of("target", "first-start"));
            }
        }
    }

    private static void prints(Blade machine, String text, String... commands) {
        for (String command : commands) {
            await().atMost(Duration.ofSeconds(60)).untilAsserted(() ->
                    assertThat(machine.run("sh", "-c", command + " 2>&1").out()).as(command).contains(text));
        }
    }

    @Test
    @Order(1)
    void ccsdLogsTheValidatorsFindings() {
        for (String finding : List.of("[domain-undefined]", "no effect: join of totem")) {
            prints(one, finding, "ccs_config_validate", "cat /var/log/cluster/ccsd.log",
                    "ccs_tool update --dry-run /etc/cluster/cluster.conf");
        }
    }

    @Test
    @Order(2)
    void missingMembersAreNamed() {
        prints(one, "amcluster2 (1 vote), amcluster3 (1 vote)", "clustat", "clustat --why web", "clusvcadm -e web",
                "cman_tool status", "cman_tool wait -q -t 4");
    }

    @Test
    @Order(3)
    void aDifferentKeyIsNamedOnBothNodes() {
        machines.sh(two, "mv /etc/cluster/authkey /tmp && ccs_tool genkey && /etc/init.d/cman start");
        prints(two, "the same cluster key as 192.168.110.21", "cman_tool status", "clustat");
        prints(one, "the same cluster key as 192.168.110.22", "clustat --why web", "clusvcadm -e web");
    }

    @Test
    @Order(4)
    void theFencedScriptFailsWithoutQuorum() {
        var started = two.run("env", "FENCED_START_TIMEOUT=1", "/etc/init.d/fenced", "start");
        assertThat(started.status()).as("%s", started).isEqualTo(1);
        assertThat(started.err()).contains("no quorum");
    }

    @Test
    @Order(5)
    void theMissingFenceDomainIsNamed() {
        machines.sh(two, "/etc/init.d/cman stop && mv /tmp/authkey /etc/cluster && /etc/init.d/cman start");
        prints(one, "fence_tool join", "clustat", "clustat --why web", "clusvcadm -e web", "cman_tool status");
        prints(one, "waiting for this node to join the fence domain", "cat /var/log/cluster/rgmanager.log");
    }

    @Test
    @Order(6)
    void theVictimIsNamedWithARemedyThatWorks() {
        machines.sh(one, "fence_tool join");
        prints(one, "fence_ack_manual amcluster3", "clustat", "clustat --why web", "cman_tool status");
        assertThat(machines.running()).isEmpty();
        machines.sh(one, "echo absolutely | fence_ack_manual amcluster3");
        assertThat(machines.owner()).isEqualTo(one);
        assertThat(machines.sh(one, "fence_tool dump")).doesNotContainPattern("\\w\\[\\w+=")
                .contains("victims: amcluster3; members: amcluster1, amcluster2", "confirms amcluster3 is off");
    }

    @Test
    @Order(7)
    void aServiceThatCannotStartShowsTheCause() {
        prints(one, "resource agent nosuch, which is not installed on amcluster1", "clustat --why store");
        prints(one, "port 80 is in use", "clusvcadm -e busy", "clustat --why busy");
    }

    @Test
    @Order(8)
    void servicesKeepTheSystemsLimitOfOpenFiles() {
        assertThat(machines.sh(one, "cat /proc/" + machines.process(one).orElseThrow() + "/limits"))
                .containsPattern("Max open files +1000 ");
    }

    @Test
    @Order(9)
    void twoScriptsStopEverything() {
        machines.sh(one, "/etc/init.d/rgmanager stop && /etc/init.d/cman stop");
        assertThat(machines.running()).isEmpty();
        assertThat(Machines.daemons()).allSatisfy(daemon -> assertThat(one.pidOf(daemon)).as(daemon).isEmpty());
    }

    @Test
    @Order(10)
    void ccsdRefusesACopiedFileWithANewResourceError() {
        machines.sh(one, "sed -i 's,</rm>,<service name=\"bad\"><ip ref=\"10.9.9.9\"/></service>&,'"
                + " /etc/cluster/cluster.conf && /etc/init.d/ccsd start");
        prints(one, "using the last active version", "grep 10.9.9.9 /var/log/cluster/ccsd.log");
        assertThat(machines.sh(one, "ccs_config_dump")).doesNotContain("10.9.9.9");
    }
}
