package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Links;
import org.quorate.systemtest.kit.BladeWatchdog;
import org.quorate.systemtest.kit.Violations;

/**
 * Three nodes with only their watchdogs. Two lose power, the third goes on by an override, and the power returns. The
 * logs are in {@code target/override}.
 */
@Tag("installed")
@Tag("nightly")
@Tag("part-trio")
class OverrideTest {
    private static final String CONF = """
            <cluster name="trio" config_version="1">
              %s
              <totem token="3000"/>
              <fence_daemon watchdog="/run/watchdog" watchdog_timeout="4"/>
              <clusternodes>
                <clusternode name="amcluster1" nodeid="1"/>
                <clusternode name="amcluster2" nodeid="2"/>
                <clusternode name="amcluster3" nodeid="3"/>
              </clusternodes>
              <rm><service name="web"><script name="web" file="/etc/init.d/worker-web"/></service></rm>
            </cluster>
            """;
    private static final String WEB = "work:web";
    private static final String TWICE = "would run the services twice";

    @TempDir
    private Path folder;
    private Trio trio;

    @AfterEach
    void close() throws IOException {
        if (trio != null) {
            try (Trio ending = trio) {
                ending.report(Path.of("target", "override"));
                Violations.assertNone(ending.counter().twice());
            }
        }
    }

    @Test
    void byDefaultTheNodesThatBootWithoutALinkStartNothing() throws IOException {
        assertThat(override("<cman/>")).doesNotContain(TWICE);
        assertThat(check(1)).doesNotContain("override");

        trio.blade(1).links(Links.NONE);
        IntStream.of(2, 3).forEach(node -> trio.blade(node).powerOn());
        trio.await("the two have met", () -> status(2).contains("Nodes: 2\n"));

        assertThat(status(2)).contains("Activity blocked", "wait_for_all");
        trio.blade(1).links(Links.BOTH);
        trio.settle();
        assertThat(trio.where(WEB)).containsExactly(1);
    }

    @Test
    void withoutWaitForAllTheRiskIsCriticalUntilAllHaveRejoined() throws IOException {
        assertThat(override("<cman wait_for_all=\"0\"/>"))
                .contains("amcluster2, amcluster3 " + TWICE, "wait_for_all");
        assertCritical(1, "amcluster2, amcluster3");
        assertMonitoringSeesIt();

        trio.blade(1).powerOff();
        trio.blade(1).powerOn();
        trio.awaitOn(1, WEB);
        assertCritical(1, "amcluster2, amcluster3");

        trio.blade(2).powerOn();
        trio.await("one has rejoined", () -> status(2).contains("Nodes: 2\n") && status(1).contains("Nodes: 2\n"));
        IntStream.of(1, 2).forEach(node -> assertCritical(node, "amcluster3"));

        trio.blade(3).powerOn();
        trio.settle();
        assertThat(check(1)).doesNotContain("override");
    }

    /** Lets node 1 go on alone, and returns what the command has said. */
    private String override(String cman) throws IOException {
        BladeWatchdog.require();
        trio = Trio.boot(folder, disk -> {
            BladeWatchdog.addTo(disk);
            Files.writeString(disk.resolve("etc/cluster/cluster.conf"), CONF.formatted(cman));
            var start = disk.resolve("etc/init.d/cluster.sh");
            Files.writeString(start, Files.readString(start)
                    .replace("virsh serve", ": > /run/watchdog; blade-watchdog /run/watchdog"));
        });
        trio.settle();
        IntStream.of(2, 3).forEach(node -> trio.blade(node).powerOff());
        trio.await("the loss of quorum", () -> status(1).matches("(?s).*Nodes: 1\n.*Activity blocked.*"));

        var override = trio.at(1, "cman_tool", "expected", "-e", "1");
        assertThat(override.status()).as("%s", override).isZero();
        for (var node : List.of("amcluster2", "amcluster3")) {
            trio.await("fenced takes the word", () -> trio.at(1, "fence_ack_manual", "-O", "-n", node).success());
        }
        trio.awaitOn(1, WEB);
        return override.err();
    }

    private void assertCritical(int node, String excluded) {
        assertThat(check(node)).startsWith("CRITICAL").contains("left out " + excluded + ", which " + TWICE)
                .doesNotContain("switch it on");
    }

    private void assertMonitoringSeesIt() {
        var health = Trio.json(trio.at(1, "quorate", "check", "--json").out());
        assertThat(health.path("verdict").asString()).isEqualTo("critical");
        assertThat(health.at("/problems/0/kind").asString()).isEqualTo("override-runs-twice");

        trio.at(1, "sh", "-ec", """
                cd /tmp
                openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=monitor -keyout key -out certificate
                ricci_admin -r trust certificate
                /etc/init.d/ricci start""").text();
        String metrics = trio.at(1, "curl", "-sSk", "--retry", "30", "--retry-delay", "1", "--retry-connrefused",
                "--cert", "/tmp/certificate", "--key", "/tmp/key", "https://amcluster1:11111/metrics").text();
        assertThat(metrics.lines()).contains("quorate_health{verdict=\"critical\"} 1.0",
                "quorate_problems_of_kind{kind=\"override-runs-twice\",severity=\"critical\"} 1.0");
    }

    private String check(int node) {
        return trio.at(node, "quorate", "check").out();
    }

    private String status(int node) {
        return trio.at(node, "cman_tool", "status").out();
    }
}
