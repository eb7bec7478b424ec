package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;

/** Two nodes without nodeid, and two services that only the second may run. One of them, or its manager, hangs. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class HungCheckTest {
    /** Well below the minute after which a check times out. */
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String SERVICES = """
              <rm status_poll_interval="1">
                <failoverdomains><failoverdomain name="second" restricted="1">
                  <failoverdomainnode name="10.77.0.2"/>
                </failoverdomain></failoverdomains>
                <service name="db" domain="second">
                  <script name="db" file="%1$s/db"><action name="status" interval="1"/></script>
                </service>
                <service name="web" domain="second">
                  <script name="web" file="%1$s/web"><action name="status" interval="1"/></script>
                </service>
              </rm>""";
    private static final String SCRIPT = """
            #!/bin/sh
            # The nodes share these files, and the first one only probes.
            ip -o address | grep -qF 10.77.0.2/ || { [ "$1" = stop ] && exit 0 || exit 3; }
            case $1 in
            start) touch "$0.runs" ;;
            stop) rm -f "$0.runs" ;;
            status) if [ -e "$0.hang" ]; then mv "$0.hang" "$0.hangs"; sleep 1000; fi; [ -e "$0.runs" ] ;;
            esac
            """;

    @TempDir
    private Path folder;
    private NamespaceHosts network;
    private Host one;
    private Host two;

    @BeforeEach
    void twoNodes() throws Exception {
        network = NamespaceHosts.open(folder);
        one = network.a().withKey();
        two = network.b();
        Files.copy(one.key(), two.key());
        for (String script : List.of("db", "web")) {
            assertThat(Files.writeString(folder.resolve(script), SCRIPT).toFile().setExecutable(true)).isTrue();
        }
        for (var host : List.of(one, two)) {
            var agents = Files.createDirectories(host.root().resolve("usr/share/cluster"));
            for (String name : List.of("service.sh", "script.sh", "ocf-shellfuncs", "neighbour-shellfuncs")) {
                Files.copy(Build.TREE.resolve("usr/share/cluster").resolve(name), agents.resolve(name),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
            host.with(configuration(1)).run("ccsd").well();
        }
        for (var join : List.of(one.begin("cman_tool", "-t", "30", "-w", "-q", "join"),
                two.begin("cman_tool", "-t", "30", "-w", "-q", "join"))) {
            join.end().well();
        }
        for (String daemon : List.of("dlmd", "rgmanager")) {
            one.run(daemon).well();
            two.run(daemon).well();
        }
        await().atMost(LIMIT).untilAsserted(() -> assertThat(one.run("clustat").out())
                .containsPattern("service:db +10\\.77\\.0\\.2 +started")
                .containsPattern("service:web +10\\.77\\.0\\.2 +started"));
    }

    private String configuration(int version) {
        return Host.good("slow", version).replaceAll(" nodeid=\"\\d\"", "").replace("1000", "3000")
                .replace("  <rm/>", SERVICES.formatted(folder));
    }

    @AfterEach
    void close() throws IOException {
        if (network != null) {
            network.close();
        }
    }

    @Test
    void aHungCheckHoldsUpNeitherAnUpdateNorAnotherServiceNorARestart() throws Exception {
        Files.createFile(folder.resolve("db.hang"));
        await().atMost(LIMIT).until(() -> Files.exists(folder.resolve("db.hangs")));

        var next = Files.writeString(folder.resolve("next.conf"),
                configuration(2).replace("<fence_daemon ", "<fence_daemon post_fail_delay=\"1\" "));
        assertThat(one.run("ccs_tool", "update", next.toString()).status()).isZero();
        await().atMost(LIMIT).until(() -> two.logs().contains("applying configuration version 2"));
        Files.delete(folder.resolve("web.runs"));
        await("web is restarted").atMost(LIMIT).until(() -> Files.exists(folder.resolve("web.runs")));

        await().atMost(LIMIT).untilAsserted(() -> assertThat(two.run("clustat", "--why", "db").out())
                .containsPattern("status on script \"db\" has been running on 10\\.77\\.0\\.2 for \\d+ s"));
        assertThat(one.run("clusvcadm", "-R", "db").out()).contains("Success");
        assertThat(two.logs()).contains("ending status on script \"db\"").doesNotContain("timed out");
    }

    @Test
    void warnsOfAnOrderThatThePeerMissesAndKeepsAPausedPeer() throws Exception {
        assertThat(one.run("quorate", "service", "stop", "web").out()).contains("settled").doesNotContain("misses");
        assertThat(one.run("clusvcadm", "--hands-off", "-m", "10.77.0.2").status()).isZero();
        two.signal("rgmanager", "TERM");
        await().atMost(LIMIT).until(() -> !two.lives("rgmanager"));
        assertThat(two.run("quorate", "status").out()).containsOnlyOnce("no rgmanager");
        assertThat(two.run("quorate", "stop", "--dry-run").out()).contains("quorum holds").doesNotContain("unknown");
        two.run("cman_tool", "leave", "-w").well();

        assertThat(one.run("quorate", "service", "stop", "web").out()).contains("10.77.0.2 is absent and misses");
        assertThat(one.run("quorate", "status").out()).contains("10.77.0.2 may not know that");
        var next = Files.writeString(folder.resolve("next.conf"), configuration(2).replace("10.77.0.2", "10.77.0.3"));
        assertThat(one.run("ccs_tool", "update", next.toString()).err())
                .contains("10.77.0.2 is paused and is missing", "the new node 10.77.0.3 would not know");
    }

    @Test
    void aHungManagerIsRestartedThoughNobodyAsksForAnything() throws Exception {
        two.signal("rgmanager", "STOP");

        await().atMost(LIMIT).until(() -> one.logs().contains("rgmanager on 10.77.0.2 has not answered for 5 s"));
        // Side by side, because both must ask before the restart.
        var preview = one.begin("quorate", "service", "stop", "web", "--dry-run");
        assertThat(one.run("quorate", "status").out())
                .contains("rgmanager does not answer on 10.77.0.2", "restarted after 30 s of silence");
        assertThat(preview.end().out()).contains("Note: rgmanager on 10.77.0.2 does not answer");
        await().atMost(LIMIT.multipliedBy(2)).until(() -> two.logs().contains("service:db still runs here; adopting"));
        assertThat(two.lives("cmand")).isTrue();
    }
}
