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
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;
import org.quorate.systemtest.kit.Needs;

/** A victim whose cmand lives on, and a power switch that reports success whatever it has hit. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class RunningVictimTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String VICTIM = "10.77.0.3";
    private static final String CONF = """
            <cluster name="plugs" config_version="1">
              <totem token="3000"/>
              <fence_daemon clean_start="1"/>
              <clusternodes>
                <clusternode name="10.77.0.1" nodeid="1"/>
                <clusternode name="10.77.0.2" nodeid="2"/>
                <clusternode name="10.77.0.3" nodeid="3">
                  <fence><method name="1"><device name="strip" plug="7"/></method></fence>
                </clusternode>
              </clusternodes>
              <fencedevices><fencedevice name="strip" agent="%s"/></fencedevices>
            </cluster>
            """;
    private static final String AGENT = """
            #!/bin/sh
            # Asked to fence, it adds a line to NAME.runs, and succeeds when there is a file NAME.ends.
            [ $# = 0 ] && ! grep -q '^action=' || exit 1
            echo reboot >> "$0.runs"
            until [ -e "$0.ends" ]; do sleep 0.05; done
            """;
    private static final String NO_HEARTBEATS = "add table inet cut;"
            + "add chain inet cut in { type filter hook input priority 0; };"
            + "add chain inet cut out { type filter hook output priority 0; };"
            + "add rule inet cut in iifname eth0 meta l4proto udp drop;"
            + "add rule inet cut out oifname eth0 meta l4proto udp drop";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;
    private NamespaceHosts network;
    private Host fencer;
    private Host victim;

    @BeforeEach
    void threeMembers() throws Exception {
        network = NamespaceHosts.open(folder);
        fencer = network.a().withKey();
        victim = network.c();
        var agent = Files.writeString(folder.resolve("strip"), AGENT);
        assertThat(agent.toFile().setExecutable(true)).isTrue();
        var hosts = List.of(fencer, network.b(), victim);
        for (var host : hosts) {
            if (host != fencer) {
                Files.copy(fencer.key(), host.key());
            }
            host.with(CONF.formatted(agent)).run("ccsd").well();
            host.run("cman_tool", "join", "-w", "-t", "30").well();
        }
        await().atMost(LIMIT).until(() -> fencer.run("cman_tool", "status").out().contains("Nodes: 3"));
        fencer.run("fenced").well();
        assertThat(fencer.run("fence_tool", "join", "-w", "-t", "30").status()).isZero();
    }

    @AfterEach
    void close() throws IOException {
        if (network != null) {
            network.close();
        }
    }

    @Test
    void nothingButAnOverrulingReleasesANodeThatOnlyLacksHeartbeats() throws Exception {
        Needs.programs("nft");
        Files.createFile(folder.resolve("strip.ends"));
        victim.run("nft", NO_HEARTBEATS).well();
        awaitLog("probably the wrong plug: device strip plug=7");
        await().atMost(LIMIT).until(() -> fencer.run("fence_tool", "dump").out().contains("not run again"));
        assertThat(folder.resolve("strip.runs")).hasContent("reboot");

        for (var command : List.of(List.of("fence_node", VICTIM), List.of("fence_ack_manual", "-O", VICTIM),
                List.of("quorate", "fence", "confirm", VICTIM, "--force"))) {
            var refused = fencer.run(command.getFirst(), command.stream().skip(1).toArray(String[]::new));
            assertThat(refused.status()).as("%s", refused).isOne();
            assertThat(refused.err()).contains("still answers", "--even-if-running");
        }
        assertThat(fencer.logs()).doesNotContain("is fenced");

        assertThat(fencer.run("quorate", "fence", "confirm", VICTIM, "--force", "--even-if-running").status()).isZero();
        awaitLog("is fenced (override");
    }

    @Test
    void aCmandThatHangsDisprovesASuccessToo() throws Exception {
        Files.createFile(folder.resolve("strip.ends"));
        victim.signal("cmand", "STOP");
        awaitLog("probably the wrong plug");
        assertThat(fencer.logs()).doesNotContain("is fenced");

        assertThat(fencer.run("fence_ack_manual", "-O", "--even-if-running", VICTIM).status()).isZero();
        awaitLog("is fenced (override");
    }

    @Test
    void aMemberThatJoinsLaterDoesNotRunADisprovedMethodInItsTurn() throws Exception {
        Files.createFile(folder.resolve("strip.ends"));
        victim.signal("cmand", "STOP");
        awaitLog("probably the wrong plug");

        var second = network.b();
        second.run("fenced").well();
        assertThat(second.run("fence_tool", "join", "-w", "-t", "30").status()).isZero();
        await().atMost(LIMIT).until(() -> second.run("fence_tool", "dump").out().contains("method 1 failed"));
        assertThat(folder.resolve("strip.runs")).hasContent("reboot");

        victim.run("ip", "link", "set", "eth0", "down").well();
        await().atMost(LIMIT).until(() -> second.run("fence_ack_manual", "-O", VICTIM).status() == 0);
    }

    @Test
    void theSuccessCountsOnceTheMachineFallsSilent() throws Exception {
        victim.signal("cmand", "STOP");
        await().atMost(LIMIT).until(() -> Files.exists(folder.resolve("strip.runs")));
        assertThat(fencer.run("fence_ack_manual", "-O", VICTIM).err()).contains("still answers");

        victim.run("ip", "link", "set", "eth0", "down").well();
        Files.createFile(folder.resolve("strip.ends"));

        awaitLog("is fenced (agent");
        assertThat(fencer.logs()).doesNotContain("wrong plug");
    }

    private void awaitLog(String text) {
        await(text).atMost(LIMIT).until(() -> fencer.logs().contains(text));
    }
}
