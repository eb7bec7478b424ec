package org.quorate.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover;
import org.quorate.protocol.cman.Victim;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.fence.FenceRequest;
import org.quorate.system.Paths;
import org.quorate.testing.PrintedText;
import org.quorate.tools.fence.LocalAgents;

/** The output and exit codes of fence_node, with real agents. */
class FenceNodeTest {
    @TempDir
    private Path root;
    private Paths paths;
    private Path agents;
    private final PrintedText err = new PrintedText();

    @BeforeEach
    void prepare() throws IOException {
        paths = new Paths(root);
        agents = Files.createDirectory(root.resolve("agents"));
        // Plug 1 obeys, is off when asked; plug 2 is on; plug 9 fails.
        var agent = Files.writeString(agents.resolve("fence_x"), """
                #!/bin/sh
                [ "$1" = -o ] && exit 1
                told=$(cat)
                case "$told" in
                  action=metadata) exit 1;;
                  *port=9*) echo "no such plug" >&2; exit 1;;
                  *action=status*port=1*) echo "Status: OFF"; exit 2;;
                esac
                exit 0
                """);
        Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwx------"));
        Files.createDirectories(paths.configFolder());
        Files.writeString(paths.clusterConf(), """
                <cluster name="test" config_version="1">
                  <clusternodes>
                    <clusternode name="node1" nodeid="1"><fence/>
                      <unfence><device name="x" port="1"/><device name="x" port="9"/></unfence>
                    </clusternode>
                    <clusternode name="node2.example.com" nodeid="2"><fence>
                      <method name="first"><device name="x" port="9"/></method>
                      <method name="second"><device name="x" port="1"/></method>
                    </fence></clusternode>
                    <clusternode name="node3" nodeid="3"><fence>
                      <method name="1"><device name="x" port="2"/></method>
                    </fence></clusternode>
                  </clusternodes>
                  <fencedevices><fencedevice name="x" agent="fence_x" passwd="secret"/></fencedevices>
                </cluster>
                """);
    }

    private int run(String... arguments) {
        err.clear();
        return new FenceNode(new LocalAgents("fence_node", paths, new AgentCatalogue(List.of(agents))), err, err)
                .run(List.of(arguments));
    }

    @Test
    void namesASlowAgentWhileItRuns() throws Exception {
        var busy = Files.createFile(root.resolve("busy"));
        Files.writeString(agents.resolve("fence_x"), """
                #!/bin/sh
                grep -q port= || exit 1
                while [ -e %s ]; do sleep 0.05; done
                """.formatted(busy));
        var status = CompletableFuture.supplyAsync(() -> run("-O", "node3"));
        await().atMost(Duration.ofSeconds(25)).until(() -> !err.text().isEmpty());
        Files.delete(busy);
        assertThat(status.get()).isZero();
        assertThat(err.text()).isEqualTo("Waiting for: fence_x (device x) to finish with node3\nfence node3 success\n");
    }

    @Test
    void triesMethodsInOrderAndReportsToFenced() throws IOException {
        try (var cmand = new FakeCmand(paths, true);
                var fenced = new FakeFenced(paths, new FenceReply.Granted(), new FenceReply.Done())) {
            assertThat(run("-v", "node2")).isZero();
            assertThat(err.text()).isEqualTo("""
                    fence node2.example.com dev 0.0 agent fence_x result: error from agent
                    fence node2.example.com dev 1.0 agent fence_x result: success
                    fence node2.example.com success
                    """);
            assertThat(fenced.asked()).containsExactly(
                    new FenceRequest.BeginOperation("node2.example.com"), new FenceRequest.EndOperation(true));
            assertThat(cmand.asked()).isEmpty();
        }
    }

    @Test
    void leavesANodeOffThatWasOffBefore() throws IOException {
        Files.writeString(agents.resolve("fence_x"), """
                #!/bin/sh
                [ "$1" != -o ] || exec echo '<resource-agent><parameters><parameter name="action"/></parameters>\
                <actions><action name="status"/><action name="off"/><action name="on"/></actions></resource-agent>'
                grep action= | tee -a "$0.told" | grep -q status && echo 'Status: OFF' && exit 2
                exit 0
                """);
        assertThat(run("-O", "node3")).isZero();
        assertThat(agents.resolve("fence_x.told")).hasContent("action=status\naction=off");
        assertThat(err.text()).startsWith("node3 was off already").endsWith("\nfence node3 success\n");
    }

    @Test
    void succeedsIfTheNodeIsAlreadyFenced() throws IOException {
        try (var cmand = new FakeCmand(paths, true);
                var fenced = new FakeFenced(paths, new FenceReply.AlreadyFenced("agent"))) {
            assertThat(run("-v", "node2")).isZero();
            assertThat(err.text()).isEqualTo("fence node2.example.com success\n");
            assertThat(fenced.asked()).hasSize(1);
            assertThat(cmand.asked()).isEmpty();
        }
    }

    @Test
    void reportsToCmandWithoutFenced() throws IOException {
        try (var cmand = new FakeCmand(paths, true)) {
            assertThat(run("-vv", "-m", "second", "node2.example.com")).isZero();
            assertThat(err.text()).isEqualTo("""
                    fence node2.example.com dev 1.0 agent fence_x result: success
                    agent args: port=1 nodename=node2.example.com agent=fence_x passwd=...
                    fence node2.example.com success
                    """);
            assertThat(cmand.asked()).containsExactly(new CmanRequest.ReportFenced(new NodeId(2), 5, "external"));
        }
    }

    @Test
    void doesNotReportAMethodThatLeavesTheNodeRunning() throws IOException {
        Files.writeString(paths.clusterConf(), Files.readString(paths.clusterConf())
                .replace("</fence></clusternode>", "</fence><unfence><device name='x'/></unfence></clusternode>"));
        try (var cmand = new FakeCmand(paths, true)) {
            assertThat(run("-m", "second", "node2.example.com")).isZero();
            assertThat(err.text()).contains("releases none of its services").endsWith("success\n");
            assertThat(cmand.asked()).isEmpty();
        }
    }

    @Test
    void doesNotReportARebootWhereTheNodeMustStayOff() throws IOException {
        var epoch = new Epoch(5, List.of(), true, 1, 1, List.of(), List.of(),
                List.of(new Victim(new NodeId(2), new NodeName("node2.example.com"), 5)), List.of(),
                new Takeover(Takeover.Kind.ORDERED, true, List.of()));
        try (var cmand = new FakeCmand(paths, epoch)) {
            assertThat(run("node2")).isZero();
            assertThat(err.text()).contains("not reported to the cluster: node2.example.com must stay off");
            assertThat(cmand.asked()).isEmpty();
        }
    }

    @Test
    void aFailureIsTheClustersToKnowToo() throws IOException {
        try (var cmand = new FakeCmand(paths, true);
                var fenced = new FakeFenced(paths, new FenceReply.Granted(), new FenceReply.Done())) {
            assertThat(run("-m1", "NODE2.example.com")).isEqualTo(1);
            assertThat(err.text()).isEqualTo("fence_node: fence_x: exit status 1: no such plug\n"
                    + "fence node2.example.com failed\n");
            assertThat(fenced.asked()).endsWith(new FenceRequest.EndOperation(false));
            assertThat(cmand.asked()).isEmpty();
        }
    }

    @Test
    void aNodeWithoutMethodsIsUndefined() throws IOException {
        try (var cmand = new FakeCmand(paths, true)) {
            assertThat(run("node1")).isEqualTo(2);
            assertThat(err.text()).isEqualTo("fence node1 undefined\n");
            assertThat(run("node77")).isEqualTo(2);
            assertThat(run("-m", "third", "node2")).isEqualTo(2);
            assertThat(cmand.asked()).isEmpty();
        }
    }

    @Test
    void aNodeOfAnotherDomainIsAnother() throws IOException {
        try (var cmand = new FakeCmand(paths, true)) {
            assertThat(run("node2.example.net")).isEqualTo(2);
            assertThat(err.text()).isEqualTo("fence node2.example.net undefined\n");
            assertThat(run("NODE3.example.net")).isZero();
            assertThat(err.text()).isEqualTo("fence node3 success\n");
            assertThat(cmand.asked()).hasSize(1);
        }
    }

    @Test
    void theStatusIsTheAgents() throws IOException {
        try (var cmand = new FakeCmand(paths, true)) {
            assertThat(run("-S", "node3")).isZero();
            assertThat(err.text()).isEqualTo("status node3 on\n");
            assertThat(run("-S", "-m", "second", "node2")).isEqualTo(2);
            assertThat(run("-S", "-m", "first", "node2")).isEqualTo(1);
            assertThat(run("-S", "node1")).isEqualTo(1);
            assertThat(run("-S", "node77")).as("2 would say that it is off").isEqualTo(1);
            assertThat(cmand.asked()).isEmpty();
        }
    }

    @Test
    void unfencingTriesAllDevicesOfThisNode() throws IOException {
        try (var cmand = new FakeCmand(paths, true)) {
            assertThat(run("-U", "-vv")).isEqualTo(1);
            assertThat(err.text()).isEqualTo("""
                    unfence node1 dev 0.0 agent fence_x result: success
                    agent args: action=on port=1 nodename=node1 agent=fence_x passwd=...
                    unfence node1 dev 0.0 agent fence_x result: error from agent
                    agent args: action=on port=9 nodename=node1 agent=fence_x passwd=...
                    agent said: exit status 1: no such plug
                    unfence node1 failed
                    """);
            assertThat(run("-U", "node3")).isEqualTo(2);
            assertThat(err.text()).isEqualTo("unfence node3 undefined\n");
            assertThat(cmand.asked()).isEmpty();
        }
    }

    @Test
    void needsAnOptionToRunWithoutCmand() {
        assertThat(run("node3")).isEqualTo(1);
        assertThat(err.text()).isEqualTo("fence_node: cannot connect to cman\n");
        assertThat(run("-O", "node3")).isZero();
        assertThat(err.text()).isEqualTo("fence node3 success\n");
    }

    @Test
    void reportsBadUsage() {
        assertThat(run()).isEqualTo(1);
        assertThat(err.text()).isEqualTo("fence_node: no node name specified\n");
        assertThat(run("a", "b")).isEqualTo(1);
        assertThat(err.text()).isEqualTo("fence_node: unknown option b\n");
        assertThat(run("-m")).isEqualTo(1);
        assertThat(run("-h")).isZero();
        assertThat(run("--help")).isZero();
        assertThat(run("-V")).isZero();
    }
}
