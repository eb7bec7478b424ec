package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.GettingStarted;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Reader;

/** Runs Getting started on two hardened machines with IPMI boards, and then the commands that reach other nodes. */
@Tag("installed")
@Tag("packages")
@Tag("part-packages")
class HardenedStartTest {
    private static final String SETUP = "quorate setup shop node1 node2 -a none --dry-run";
    private static final String CLOUD_INIT = """
            mkdir -p /etc/cloud/templates && echo '127.0.1.1 {{hostname}}' > /etc/cloud/templates/hosts.debian.tmpl
            sed -i '1i # manage_etc_hosts is on; see /etc/cloud/templates/hosts.debian.tmpl' /etc/hosts""";
    private static final String CLOUD_REMEDY = "cp /etc/hosts /etc/cloud/templates/hosts.debian.tmpl";

    @TempDir
    private Path folder;

    private Machines machines;
    private Reader reader;
    private GettingStarted guide;

    @BeforeEach
    void install() throws Exception {
        machines = Machines.bootHardened(folder, 2, "nginx.service", false);
        reader = new Reader(machines, 2);
        guide = GettingStarted.of(GettingStarted.Fencing.BOARDS, 2);
        follow("12");
    }

    @AfterEach
    void close(TestInfo test) throws IOException {
        if (machines != null) {
            try (Machines ending = machines) {
                ending.report(Path.of("target", "hardened", test.getTestMethod().orElseThrow().getName()));
            }
        }
    }

    @Test
    void gettingStartedWorks() {
        assertThat(on(1, "umask; readlink /bin/sh; ip -4 -o address show scope global; sshd -T | grep permitroot"))
                .isEqualTo("0077\nbash\npermitrootlogin no\n");

        aFailedStartPrintsOnlyItsCause();
        // The site turns ricci off, which a real node does not.
        machines.everywhere("rm /etc/default/cman");

        follow("34567");

        assertThat(machines.twice()).isEmpty();
        assertThat(on(1, "ip address")).doesNotContain("::30/");
        assertThat(on(2, "ip route get 192.168.100.21")).contains("src fd77:100::22 ");
        assertThat(on(1, "quorate history")).contains("node2 joined").doesNotContain("left out");
        assertThat(on(1, "quorate history --logs")).contains("node2").doesNotContain("left out");
        assertThat(on(2, "journalctl -u ssh")).contains("for admin").doesNotContain("authenticating user root");
        nothingListensOrIsReadableUnasked();
    }

    private void nothingListensOrIsReadableUnasked() {
        assertThat(on(2, "ss -Hltn")).doesNotContain(":11111");
        assertThat(on(2, "echo 'export RICCI_OPTS=\"-p 11112\" # read as by a shell' > /etc/default/ricci"
                + " && ricci_admin enrol && ss -Hltn")).contains(":11112");
        assertThat(on(2, "chmod 644 /etc/cluster/cluster.conf && systemctl restart ccsd"
                + " && stat -c %a /etc/cluster/cluster.conf")).isEqualTo("640\n");
    }

    @Test
    @Tag("nightly")
    void obstaclesAreNamedWithTheirRemedies() {
        on(2, "echo 'jdk.tls.disabledAlgorithms=Ed25519, SHA256withECDSA' >> /etc/fips.security");
        assertThat(on(1, "! " + SETUP)).contains("node2: the security policy of", "Nothing was changed");
        // One node without the policy shows that both kinds work together.
        on(2, ": > /etc/fips.security; " + CLOUD_INIT);
        assertThat(on(1, SETUP)).contains("Warning: node2: cloud-init", CLOUD_REMEDY, "vgimportdevices");
        follow("35");
        assertThat(on(1, "! quorate check -t 20")).contains("will break node2", CLOUD_REMEDY);
        on(2, CLOUD_REMEDY);
        assertThat(on(1, "quorate check -t 20 || :")).doesNotContain("will break");

        on(1, "nmcli connection up bond0");
        machines.await("the address is back", () -> on(1, "ip address").contains("::30/"));
        theConsoleFollowsThePolicy();
        sudoMayAskForAPassword();
        statusSaysWhatCcsdWaitsFor();
        on(2, "systemctl stop ssh");
        assertThat(on(1, "! quorate stop --all --force")).contains("stopped on node1 only").doesNotContain("Done");
        assertThat(on(1, "! quorate start node2 --force")).contains("nothing was started").doesNotContain("Done");
        assertThat(machines.switched()).isEmpty();
    }

    /** The journal has older lines, such as that of the start which systemd skips without cluster.conf. */
    private void aFailedStartPrintsOnlyItsCause() {
        on(1, "systemctl start ccsd && quorate setup shop node1 node2 -a none --print > /etc/cluster/cluster.conf");
        String failedStart = "{ /etc/init.d/%s start; echo $?; } 2>&1 | grep -Ev 'waiting for systemd|^Waiting for'";
        String cause = "(Starting [\\w ]+:)?ccsd: [^\n]*no cluster key[^\n]*\n +\\[FAILED]\n6\n";
        assertThat(on(1, failedStart.formatted("ccsd"))).matches(cause);
        assertThat(on(1, failedStart.formatted("rgmanager"))).matches(cause);
        assertThat(on(1, "! quorate start node1 --force")).contains("no cluster key");
        on(1, "rm /etc/cluster/cluster.conf && systemctl reset-failed");
    }

    private void theConsoleFollowsThePolicy() {
        on(1, "systemctl start luci ricci");
        for (int port : List.of(8084, 11111)) {
            // ricci then ends the connection, because curl has no certificate.
            String curl = "curl -kv --tlsv1.3 -o /dev/null https://[::1]:" + port + "/";
            assertThat(on(1, curl + " || :")).contains("SSL connection using TLSv1.3");
            assertThat(on(1, "! " + curl + " --tls13-ciphers TLS_CHACHA20_POLY1305_SHA256"))
                    .contains("handshake failure");
        }
        on(1, "systemctl stop luci ricci");
    }

    private void sudoMayAskForAPassword() {
        on(2, "echo admin:letmein | chpasswd && sed -i s/NOPASSWD:/PASSWD:/ /etc/sudoers.d/admin");
        assertThat(on(1, "! quorate stop node2")).contains("a password is required");
        assertThat(on(1, """
                { until grep -qs 'Password for sudo' /tmp/screen; do sleep 0.2; done; echo letmein; } |
                    script -qefc 'quorate stop node2 --force' /tmp/screen""")).contains("Stopping the other daemons");
        machines.sh(machines.machine(2), "sed -i s/PASSWD:/NOPASSWD:/ /etc/sudoers.d/admin && ! pgrep java");
    }

    private void statusSaysWhatCcsdWaitsFor() {
        on(2, "sed -i 's/.* node2/127.0.1.1 node2/' /etc/hosts && systemctl start --no-block ccsd");
        machines.await("status names the cause", () -> on(2, "quorate status || :").contains("127.0.1.1"));
    }

    /** Follows the steps with these digits. */
    private void follow(String steps) {
        reader.follow(guide.steps(steps));
    }

    private String on(int node, String line) {
        return machines.type(machines.machine(node), line);
    }
}
