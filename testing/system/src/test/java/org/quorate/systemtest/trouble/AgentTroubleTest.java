package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

/** Two nodes and a service that needs an agent of somebody's own, which only the second one has. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class AgentTroubleTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String SERVICE = """
              <rm>
                <failoverdomains><failoverdomain name="first" ordered="1">
                  <failoverdomainnode name="10.77.0.1" priority="1"/>
                  <failoverdomainnode name="10.77.0.2" priority="2"/>
                </failoverdomain></failoverdomains>
                <service name="grid" domain="first"><jobqueue name="q1" type="schedd"/></service>
              </rm>""";
    /** It notes beside itself that it runs; agents start with an empty environment. */
    private static final String JOB_QUEUE = """
            #!/bin/sh
            case $1 in
            meta-data) echo '<resource-agent name="jobqueue"><parameters><parameter name="name" primary="1"/>
                <parameter name="type" required="1"/></parameters><actions><action name="start" timeout="0"/>
                <action name="stop" timeout="0"/><action name="status" interval="5" timeout="0"/></actions>
                </resource-agent>' ;;
            start) echo yes > "$0.runs" ;;
            stop) echo no > "$0.runs" ;;
            status) read -r runs < "$0.runs" && [ "$runs" = yes ] ;;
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
        for (var host : List.of(one, two)) {
            host.with(Host.good("grid", 1).replace("  <rm/>", SERVICE));
            Files.createDirectories(agents(host));
            for (var name : List.of("service.sh", "ocf-shellfuncs")) {
                Files.copy(Build.TREE.resolve("usr/share/cluster").resolve(name), agents(host).resolve(name));
            }
        }
        assertThat(Files.writeString(agents(two).resolve("jobqueue.sh"), JOB_QUEUE).toFile().setExecutable(true))
                .isTrue();
    }

    @AfterEach
    void close() throws IOException {
        if (network != null) {
            network.close();
            one.logsArePlain();
            two.logsArePlain();
        }
    }

    private static Path agents(Host host) {
        return host.root().resolve("usr/share/cluster");
    }

    private void start() throws Exception {
        for (var host : List.of(one, two)) {
            host.run("ccsd").well();
        }
        var joins = List.of(one.begin("cman_tool", "-t", "30", "-w", "-q", "join"),
                two.begin("cman_tool", "-t", "30", "-w", "-q", "join"));
        for (var join : joins) {
            join.end().well();
        }
        for (var daemon : List.of("fenced", "dlmd", "rgmanager")) {
            one.run(daemon).well();
            two.run(daemon).well();
        }
    }

    @Test
    void theServiceRunsWhereItsAgentIs() throws Exception {
        start();
        await().atMost(LIMIT).untilAsserted(() -> assertThat(one.run("clustat").out())
                .containsPattern("service:grid +10\\.77\\.0\\.2 +started"));
        assertThat(agents(two).resolve("jobqueue.sh.runs")).hasContent("yes");
        String lacks = "jobqueue:q1 needs the resource agent jobqueue, which is not installed";
        assertThat(one.logs()).contains("service:grid cannot run on this node: " + lacks)
                .doesNotContain("Service service:grid started");
        assertThat(two.logs()).doesNotContain(lacks + ";");

        assertThat(one.run("clusvcadm", "-r", "grid", "-m", "10.77.0.1").err())
                .contains("10.77.0.1: not ready, since", "resource agent jobqueue");
        assertThat(one.run("clustat", "--why", "grid").out()).contains("not ready, since", "resource agent jobqueue");
        await().atMost(LIMIT).untilAsserted(() -> assertThat(one.run("clustat").out())
                .containsPattern("service:grid +10\\.77\\.0\\.2 +started"));

        String device = "<fencedevices><fencedevice name=\"power\" agent=\"fence_nowhere\"/></fencedevices>";
        var next = Files.writeString(one.root().resolve("next.conf"), Files.readString(one.conf())
                .replace("config_version=\"1\"", "config_version=\"2\"").replace("<rm>", device + "<rm>"));
        assertThat(one.run("ccs_tool", "update", "--dry-run", next.toString()).out())
                .containsPattern("10\\.77\\.0\\.1: would accept it\n    it has no fence agent fence_nowhere .*\n"
                        + "    it has no resource agent jobqueue for jobqueue \"q1\" .*\n"
                        + "  10\\.77\\.0\\.2: would accept it\n    it has no fence agent fence_nowhere .*\n[^ ]");
        assertThat(one.run("ccs_tool", "update", next.toString()).err())
                .contains("10.77.0.1 has no resource agent jobqueue", "10.77.0.2 has no fence agent fence_nowhere")
                .doesNotContain("10.77.0.2 has no resource agent");
    }
}
