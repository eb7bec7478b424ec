package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.systemtest.kit.Build;

/** The faults of docs/monitoring.md. The check finds none of them, or the drill would not begin. */
@Tag("installed")
@Tag("nightly")
@Tag("part-drill")
@TestMethodOrder(MethodOrderer.MethodName.class)
class DrillFaultsTest extends OnDrilledCluster {
    private static final String PLAIN = Layout.THREE.configuration();

    DrillFaultsTest() {
        super(Layout.THREE, "drill-faults");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a mistake in its configuration | start) echo "<b>bad</b> PASSW0RD" >&2; exit 1
        a missing program              | start) set -e; absent-helper
        a missing file on its storage  | start) set -e; cat /san/absent
        """)
    void aStartThatFailsOnOneNodeIsFound(String fault, String branch) {
        sh(node(2), "sed -i '1a case $1 in " + branch + ";; esac' /etc/init.d/job");
        try {
            assertThat(quorate(3, 1, "drill --force --html /tmp/report")).contains("run shop on node2, has failed")
                    .doesNotContain(": run shop on node3", "PASSW0RD");
        } finally {
            sh(node(2), "sed -i 2d /etc/init.d/job");
        }
        assertThat(owner()).isEqualTo(node(1));
        assertThat(sh(node(3), "cat /tmp/report")).contains("has failed").doesNotContain("PASSW0RD", "<b>bad");

        assertThat(quorate(3, 0, "drill --hold 1 --force --node node2")).contains("All steps have passed");
    }

    /** Its start succeeds, so the warning is of a failed check, which holds up the next drill. */
    @Test
    void aServerThatEndsAtOnceIsFound() {
        sh(node(2), "sed -i '1a [ $1 != start ] || exit 0' /etc/init.d/job");
        try {
            assertThat(quorate(3, 1, "drill --force")).contains("run shop on node2, has failed", "status on script");
        } finally {
            sh(node(2), "sed -i 2d /etc/init.d/job");
        }
        assertThat(owner()).isEqualTo(node(1));
        quorate(3, 0, "service clear shop");
        quorate(3, 0, "drill --hold 1 --force --node node2");
    }

    @Test
    void aDeviceThatRefusesOrHitsNoNodeIsFound() {
        for (String answer : List.of("echo refused >&2; exit 1", "exit 0")) {
            cluster.nodes().forEach(node -> sh(node, """
                    printf '#!/bin/sh\\n[ $# = 0 ] || exec fence_bladecenter "$@"\\n' > /usr/sbin/fence_odd
                    echo '! grep -q action=status || exit 0; %s' >> /usr/sbin/fence_odd
                    chmod +x /usr/sbin/fence_odd""".formatted(answer)));
            update(PLAIN.replace("fence_bladecenter", "fence_odd"), "");
            cluster.awaitWell();
            var run = cluster.service().run();

            assertThat(quorate(2, 1, "drill --crash --node node1 --force"))
                    .contains(answer.endsWith("1") ? "refused" : "node1 is still running");

            assertThat(cluster.service().run()).isEqualTo(run);
            assertThat(quorate(2, 0, "check -v -t 20")).doesNotContain("fenced node1");
        }
        update(PLAIN, "");
    }

    @Test
    void anAddressThatAnotherHostHasIsFound() {
        // A namespace of its own hides it from the probes of that node.
        sh(node(3), """
                set -e
                set -- $(ip -o route get %1$s)
                ip netns add other
                ip link add link $3 name other netns other type macvlan mode bridge
                ip -n other address add %1$s/24 dev other
                ip -n other link set other up""".formatted(Layout.ADDRESS));
        try {
            assertThat(quorate(1, 1, "drill --force")).contains("run shop on node2, has failed");
        } finally {
            sh(node(3), "ip -n other link delete other; ip netns delete other");
            sh(node(1), "quorate service start shop");
        }
    }

    @Test
    void anOcfAgentThatLacksAFileIsFound() {
        cluster.nodes().forEach(node -> sh(node, """
                mkdir -p /usr/lib/ocf/resource.d/site && cd /usr/lib/ocf/resource.d
                sed '1a [ "$1" != start ] || [ -e /etc/licence ] || exit 1' heartbeat/Dummy > site/Dummy
                chmod +x site/Dummy"""));
        sh(node(1), "touch /etc/licence");
        quorate(1, 0, "service add shop ocf:site:Dummy name=licensed");
        try {
            assertThat(quorate(1, 2, "drill node2")).contains("use --node node2");
            assertThat(quorate(1, 1, "drill --force")).contains("run shop on node2, has failed", "licensed");
            assertThat(owner()).isEqualTo(node(1));
        } finally {
            update(PLAIN, "");
        }
    }

    @Test
    void aHostThatTakesNoMigrationIsFound() throws IOException {
        String virsh = Files.readString(Build.HOME.resolve("testing/system/src/test/site/trio/disk/usr/sbin/virsh"));
        cluster.nodes().forEach(node -> sh(node, "install /dev/stdin /usr/sbin/virsh <<'END'\n" + virsh + "END\n"
                + "install -D /dev/null /etc/libvirt/qemu/guest.xml"));
        List.of(1, 3).forEach(number -> sh(node(number), "virsh serve"));
        String hosts = Stream.of(1, 2, 3).map(number -> "node" + number + ":" + sh(node(number), "hostname").strip())
                .collect(Collectors.joining(","));
        update(PLAIN.replace("</rm>", "<vm name='guest' autostart='0' migration_mapping='" + hosts + "'/></rm>"), "");
        try {
            sh(node(1), "clusvcadm -e vm:guest");
            cluster.awaitWell();
            quorate(1, 0, "drill vm:guest --node node3 --hold 1 --force");

            assertThat(quorate(1, 1, "drill vm:guest --force"))
                    .contains("guest on node2, has failed", "Connection refused");
            assertThat(sh(node(1), "virsh domstate guest")).contains("running");
        } finally {
            sh(node(1), "clusvcadm -d vm:guest");
            update(PLAIN, "");
        }
    }

    @Test
    void workOnTheStorageWithoutAMountIsNotFound() {
        assertThat(sh(node(3), "exec 7>> /san/data; quorate drill --node node2 --hold 1 --force"))
                .contains("All steps have passed");
    }

    @Test
    void aDeadLinkAndADeviceOnItsNodesPowerAreNotFound() {
        cluster.nodes().forEach(node -> sh(node, """
                cat > /usr/sbin/fence_onboard <<'END'
                #!/bin/sh
                [ $# = 0 ] || exec fence_bladecenter "$@"
                options=$(cat)
                node=node$(echo "$options" | sed -nE 's/^(blade|plug|port)=//p' | head -n 1)
                ping -qc 1 "$node" && echo "$options" | fence_bladecenter
                END
                chmod +x /usr/sbin/fence_onboard"""));
        update(PLAIN.replace("fence_bladecenter", "fence_onboard")
                .replace("<script ", "<ip address='192.168.100.100'/><script "), "");
        try {
            sh(node(2), "nft 'table ip dead { chain in { type filter hook input priority 0; iifname bond0 drop; }; }'");
            assertThat(node(1).run("ping", "-c", "1", "-W", "1", "192.168.100.22").success()).isFalse();
            cluster.awaitWell();
            quorate(1, 0, "drill --node node2 --hold 1 --force");
            quorate(1, 0, "drill --fence --node node2 --force");
        } finally {
            sh(node(2), "nft flush ruleset");
            update(PLAIN, "");
        }
    }

    @Test
    void noNodeIsCrashedIfAnEventScriptWouldDecide() {
        cluster.nodes().forEach(node -> sh(node, "printf '#!/bin/sh\\n' | install /dev/stdin /etc/cluster/place"));
        update(PLAIN.replace("<rm stop_failure=\"fence\">", "<rm stop_failure='fence' central_processing='1'>"
                + "<events><event name='place' file='/etc/cluster/place'/></events>"), "");
        try {
            var run = cluster.service().run();
            assertThat(quorate(2, 1, "drill --crash --node node1 --force"))
                    .contains("effect on some services is unknown");
            assertThat(cluster.service().run()).isEqualTo(run);
        } finally {
            update(PLAIN, "");
        }
    }

    @Test
    void swappedPlugsAreFound() {
        update(PLAIN.replace("blade='2'", "blade='x'").replace("blade='3'", "blade='2'").replace("'x'", "'3'"), "");
        cluster.awaitWell();
        int boots = cluster.boots().get(node(2));

        assertThat(quorate(1, 1, "drill --fence --force")).contains("node3 went down during the fencing of node2");

        cluster.awaitHealth();
        assertThat(cluster.boots()).as("the second wrong plug is never pulled").containsEntry(node(2), boots);
        assertThat(node(1).run("quorate", "check", "-v", "-t", "20").out()).contains("notice")
                .doesNotContain("fenced node2");
    }
}
