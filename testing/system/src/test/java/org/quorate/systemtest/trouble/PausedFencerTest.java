package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;

/** The cmand of a node that fences is paused after it has asked the other members to confirm its epoch. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class PausedFencerTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String CONF = """
            <cluster name="paused" config_version="1">
              <totem token="8000"/>
              <fence_daemon clean_start="1"/>
              <clusternodes>
                <clusternode name="10.77.0.1" nodeid="1"/>
                <clusternode name="10.77.0.2" nodeid="2"/>
                <clusternode name="10.77.0.3" nodeid="3">
                  <fence>
                    <method name="1"><device name="first"/></method>
                    <method name="2"><device name="second"/></method>
                  </fence>
                </clusternode>
              </clusternodes>
              <fencedevices>
                <fencedevice name="first" agent="%1$s/first"/>
                <fencedevice name="second" agent="%1$s/second"/>
              </fencedevices>
            </cluster>
            """;
    private static final String AGENT = """
            #!/bin/sh
            # Asked to fence, it creates the file NAME.runs, and fails when there is a file NAME.ends.
            [ $# = 0 ] || exit 1
            ! grep -qE '^action=(status|monitor|metadata)' || exit 0
            touch "$0.runs"
            until [ -e "$0.ends" ]; do sleep 0.05; done
            exit 1
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void aVictimThatHasRejoinedMeanwhileIsLeftAlone() throws Exception {
        try (var network = NamespaceHosts.open(folder)) {
            var fencer = network.a().withKey();
            var peer = network.b();
            var victim = network.c();
            start(List.of(fencer, peer, victim));
            victim.killWithSupervisor("cmand");
            await("the first method").atMost(LIMIT).until(() -> Files.exists(folder.resolve("first.runs")));

            peer.signal("cmand", "STOP");
            Files.createFile(folder.resolve("first.ends"));
            await("its failure").atMost(LIMIT).until(() -> fencer.logs().contains("result: error from agent"));
            // These answers come after the claim for the second method has passed fenced and cmand.
            assertThat(fencer.run("fence_tool", "ls").status()).isZero();
            assertThat(fencer.run("cman_tool", "status").status()).isZero();
            fencer.signal("cmand", "STOP");
            peer.signal("cmand", "CONT");
            // The confirmation now waits in the fencer's socket, and nothing follows it.
            assertThat(peer.run("cman_tool", "status").status()).isZero();
            fencer.run("ip", "link", "set", "eth0", "down").well();
            await("the peer goes on").atMost(LIMIT).until(() -> peer.logs().contains("10.77.0.1 failed"));
            victim.run("cman_tool", "join", "-w", "-q", "-t", "50").well();

            fencer.signal("cmand", "CONT");

            await("its epoch ends").atMost(LIMIT).until(() -> fencer.logs().contains("10.77.0.2 failed"));
            assertThat(fencer.logs()).doesNotContain("by method 2");
            assertThat(folder.resolve("second.runs")).doesNotExist();
        }
    }

    private void start(List<Host> hosts) throws Exception {
        var first = hosts.getFirst();
        for (String agent : List.of("first", "second")) {
            assertThat(Files.writeString(folder.resolve(agent), AGENT).toFile().setExecutable(true)).isTrue();
        }
        for (var host : hosts.subList(1, hosts.size())) {
            Files.copy(first.key(), host.key());
        }
        for (var host : hosts) {
            host.with(CONF.formatted(folder)).run("ccsd").well();
            host.run("cman_tool", "join", "-w", "-t", "30").well();
        }
        for (var host : hosts) {
            host.run("fenced").well();
            assertThat(host.run("fence_tool", "join", "-w", "-t", "30").status()).isZero();
        }
        await().atMost(LIMIT).until(() -> first.run("fence_tool", "ls").out()
                .matches("(?s).*wait state +none.*members +1 2 3.*"));
    }
}
