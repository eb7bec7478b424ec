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

/** One of three members misses a heartbeat. They come every 3 s, and a member is quiet after 10.5 s without one. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class LateMemberTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    /** Long enough for a probe of the member's kernel, and too short for the member to become quiet without one. */
    private static final Duration LATE = Duration.ofMillis(7000);
    private static final String CONF = """
            <cluster name="late" config_version="1">
              <totem token="30000"/>
              <fence_daemon clean_start="1"/>
              <clusternodes>
                <clusternode name="10.77.0.1" nodeid="1"/>
                <clusternode name="10.77.0.2" nodeid="2"/>
                <clusternode name="10.77.0.3" nodeid="3">
                  <fence><method name="1"><device name="switch"/></method></fence>
                </clusternode>
              </clusternodes>
              <fencedevices><fencedevice name="switch" agent="%s"/></fencedevices>
            </cluster>
            """;
    private static final String AGENT = """
            #!/bin/sh
            # A switch with one plug, which is off if there is a file NAME.off.
            if [ "$*" = '-o metadata' ]; then
                echo '<resource-agent name="switch"><parameters><parameter name="action"/></parameters><actions>'
                echo '<action name="on"/><action name="off"/><action name="status"/></actions></resource-agent>'
            elif grep -q '^action=status' && [ -e "$0.off" ]; then
                echo 'Status: OFF'
                exit 2
            fi
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void itsDeviceIsAskedEarlyOnlyIfItsKernelIsSilent() throws Exception {
        try (var network = NamespaceHosts.open(folder)) {
            var fencer = network.a().withKey();
            var late = network.c();
            start(List.of(fencer, network.b(), late));

            late.signal("cmand", "STOP");
            Thread.sleep(LATE);
            late.signal("cmand", "CONT");
            assertThat(late.run("cman_tool", "status").status()).isZero();
            assertThat(fencer.run("fence_tool", "dump").out()).doesNotContain("asking the fence devices of 10.77.0.3");

            Files.createFile(folder.resolve("switch.off"));
            late.run("ip", "link", "set", "eth0", "down").well();
            await("the device is believed").atMost(LATE)
                    .until(() -> fencer.logs().contains("its fence device says that it is off"));
            await("the fencing").atMost(LIMIT).until(() -> fencer.logs().contains("fence 10.77.0.3 success"));
            assertThat(fencer.run("fence_tool", "dump").out()).contains("asking the fence devices of 10.77.0.3");
        }
    }

    private void start(List<Host> hosts) throws Exception {
        var first = hosts.getFirst();
        var agent = Files.writeString(folder.resolve("switch"), AGENT);
        assertThat(agent.toFile().setExecutable(true)).isTrue();
        for (var host : hosts.subList(1, hosts.size())) {
            Files.copy(first.key(), host.key());
        }
        for (var host : hosts) {
            host.with(CONF.formatted(agent)).run("ccsd").well();
            host.run("cman_tool", "join", "-w", "-t", "30").well();
        }
        for (var host : hosts) {
            host.run("fenced").well();
            assertThat(host.run("fence_tool", "join", "-w", "-t", "30").status()).isZero();
        }
        await().atMost(LIMIT).until(() -> first.run("fence_tool", "dump").out()
                .contains("first fence method of 10.77.0.3 checked: power is on"));
    }
}
