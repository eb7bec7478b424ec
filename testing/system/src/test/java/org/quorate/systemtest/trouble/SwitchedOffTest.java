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
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;

/** A member that is off, by itself or by fence_node, is fenced once. Only one that was on is switched on. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class SwitchedOffTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    /** Far longer than all that has to be done. */
    private static final Duration TOKEN = Duration.ofSeconds(40);

    private static final String AGENT = """
            #!/bin/sh
            # A switch with one plug, whose state is the file "power" beside it. It writes down what it is told.
            folder=$(dirname "$0")
            [ "$1" != -o ] || set -- "action=$2"
            [ $# -gt 0 ] || while read -r line; do case $line in action=*) set -- "$line" ;; esac; done
            [ $# -gt 0 ] || set -- action=reboot
            echo "${1#action=}" >> "$folder/told"
            case $1 in
                action=metadata)
                    echo '<resource-agent name="switch"><parameters>'
                    echo '<parameter name="action"><content type="string" default="reboot"/></parameter>'
                    echo '</parameters><actions><action name="on"/><action name="off"/><action name="reboot"/>'
                    echo '<action name="status"/><action name="metadata"/></actions></resource-agent>' ;;
                action=status) [ "$(cat "$folder/power")" = on ] || { echo 'Status: OFF'; exit 2; } ;;
                action=off) echo off > "$folder/power" ;;
                *)
                    ! rm "$folder/hangs once" 2> /dev/null || { echo off > "$folder/power"; exec sleep 300; }
                    echo on > "$folder/power" ;;
            esac
            """;

    @TempDir
    private Path folder;
    private NamespaceHosts network;
    private List<Host> hosts;

    @BeforeEach
    void twoMembers() throws Exception {
        network = NamespaceHosts.open(folder);
        hosts = List.of(network.a().withKey(), network.b());
        Files.copy(hosts.getFirst().key(), hosts.getLast().key());
        Files.writeString(folder.resolve("switch"), AGENT);
        assertThat(folder.resolve("switch").toFile().setExecutable(true)).isTrue();
        power("on");
        for (var host : hosts) {
            host.with("""
                    <cluster name="network" config_version="1">
                      <cman two_node="1" expected_votes="1"/>
                      <fence_daemon race_delay="1"/>
                      <totem token="%d"/>
                      <clusternodes>
                        <clusternode name="10.77.0.1" nodeid="1">
                          <fence><method name="1"><device name="switch"/></method></fence>
                        </clusternode>
                        <clusternode name="10.77.0.2" nodeid="2">
                          <fence><method name="1"><device name="switch"/></method></fence>
                        </clusternode>
                      </clusternodes>
                      <fencedevices><fencedevice name="switch" agent="%s"/></fencedevices>
                    </cluster>
                    """.formatted(TOKEN.toMillis(), folder.resolve("switch"))).run("ccsd").well();
            host.run("cman_tool", "join", "-w", "-t", "30").well();
            host.run("fenced").well();
            assertThat(host.run("fence_tool", "join", "-w", "-t", "30").status()).isZero();
        }
        await().atMost(LIMIT).until(() -> hosts.getFirst().run("fence_tool", "ls").out()
                .matches("(?s).*wait state +none.*members +1 2.*"));
    }

    @AfterEach
    void close() throws IOException {
        if (network != null) {
            network.close();
        }
    }

    @Test
    void offIsReportedByFenceCheckEndsTheWaitAndLeavesTheNodeOff() throws Exception {
        // Only the routine test makes the method trusted; the query before the peer joined also says "power is on".
        await().atMost(LIMIT).until(() -> hosts.getFirst().run("fence_tool", "dump").out()
                .contains("first fence method of 10.77.0.2 checked: power is on"));
        var told = Files.readAllLines(folder.resolve("told")).size();
        power("off");
        var check = hosts.getFirst().run("fence_check", "-f");
        assertThat(check.status()).isEqualTo(5);
        assertThat(check.out()).contains("10.77.0.2 method 1: FAILED: it says that a running member is off");

        long began = System.nanoTime();
        // As without power, not even its kernel answers.
        hosts.getLast().run("ip", "link", "set", "eth0", "down").well();
        hosts.getLast().signal("cmand", "STOP");
        awaitSettled();

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(TOKEN.dividedBy(4).multipliedBy(3));
        assertThat(hosts.getFirst().logs()).contains("its fence device says that it is off",
                "fence 10.77.0.2 success: fenced by method 1", "10.77.0.2 was off already");
        assertThat(Files.readAllLines(folder.resolve("told")).stream().skip(told)).contains("off")
                .doesNotContain("on", "reboot");
    }

    @Test
    void fenceNodeOnAMemberIsItsOnlyFencing() throws Exception {
        hosts.getLast().signal("fenced", "STOP");
        assertThat(hosts.getFirst().run("fence_node", "10.77.0.2").status()).isZero();
        var cycles = powerCycles();

        hosts.getLast().signal("cmand", "KILL");

        awaitSettled();
        assertThat(hosts.getFirst().logs()).contains("fenced manually while it was a member");
        assertThat(powerCycles()).isEqualTo(cycles).isPositive();
    }

    @Test
    void aMemberThatOutlivesFenceNodeIsFencedWhenItFails() throws Exception {
        assertThat(hosts.getFirst().run("fence_node", "10.77.0.2").status()).isZero();
        // The member's own claim is ordered after the end of the first, and its answer before the end of its own.
        assertThat(hosts.getLast().run("fence_node", "10.77.0.1").status()).isZero();
        var cycles = powerCycles();

        hosts.getLast().signal("cmand", "KILL");

        awaitSettled();
        assertThat(powerCycles()).isGreaterThan(cycles);
    }

    @Test
    void aNodeIsSwitchedOnAlthoughFencedExitsHalfwayThroughItsReboot() throws Exception {
        var survivor = hosts.getFirst();
        Files.createFile(folder.resolve("hangs once"));
        hosts.getLast().signal("fenced", "STOP");
        hosts.getLast().killWithSupervisor("cmand");
        await().atMost(LIMIT).until(() -> Files.readString(folder.resolve("power")), "off\n"::equals);

        survivor.signal("fenced", "TERM");
        await().atMost(LIMIT).until(() -> !survivor.lives("fenced"));
        survivor.run("fenced").well();
        assertThat(survivor.run("fence_tool", "join", "-w", "-t", "30").status()).isZero();

        awaitSettled();
        assertThat(folder.resolve("power")).hasContent("on");
    }

    private void awaitSettled() {
        await().atMost(LIMIT).until(() -> hosts.getFirst().run("fence_tool", "ls").out()
                .matches("(?s).*victim count +0.*members +1 *\n.*"));
    }

    private long powerCycles() throws IOException {
        return Files.readAllLines(folder.resolve("told")).stream().filter(List.of("off", "reboot")::contains).count();
    }

    private void power(String state) throws IOException {
        Files.writeString(folder.resolve("power"), state + "\n");
    }
}
