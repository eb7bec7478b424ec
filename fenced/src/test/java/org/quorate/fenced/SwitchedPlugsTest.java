package org.quorate.fenced;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceMessage;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover.Kind;

/** Which plugs the daemon asks, switches off and switches on again. */
class SwitchedPlugsTest extends RunningFenced {
    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # disproved blade | runs         | does not run | because
          2               | fence_backup | fence_first  | what another member has disproved gives way to the backup
          9               | fence_first  | fence_backup | a method runs again when its settings have changed
        """)
    void heedsWhatAnotherMemberHasDisproved(int blade, String runs, String spared, String because) throws Exception {
        twoMethods("on", "on");
        var then = ClusterConfig.read(Files.readString(paths.clusterConf())
                .replace("blade=\"2\"", "blade=\"" + blade + "\"").getBytes(StandardCharsets.UTF_8))
                .config().orElseThrow();
        var word = new FenceMessage.Disproved(new NodeName("node2"),
                then.node("node2").orElseThrow().methods().getFirst().fingerprint());
        // The claim of fenced cannot come back in between.
        synchronized (cmand) {
            cmand.fail();
            cmand.tell(new CmanEvent.Delivered(DomainView.GROUP, 3, new NodeId(3), GroupWire.ALL.pack(word)));
        }

        assertThat(asked()).isEqualTo(new CmanRequest.ReportFenced(new NodeId(2), 3, "agent"));
        assertThat(switches(runs)).as(because).isTrue();
        assertThat(switches(spared)).as(because).isFalse();
    }

    private boolean switches(String agent) throws IOException {
        var told = trace(agent + ".told");
        return Files.exists(told) && Files.readAllLines(told).stream().anyMatch(List.of("off", "reboot")::contains);
    }

    @Test
    void offEndsTheWaitForASilentNodeWhichIsThenFencedAndLeftOff() throws Exception {
        twoMethods("on", "on");
        awaitDecision("devices checked");
        Files.writeString(trace("fence_first.power"), "off");
        cmand.fallSilent();
        assertThat(asked()).isEqualTo(new CmanRequest.ReportOff("node2"));
        cmand.fail();
        assertThat(asked()).isEqualTo(new CmanRequest.ReportFenced(new NodeId(2), 3, "agent"));
        assertThat(Files.readAllLines(trace("fence_first.told"))).endsWith("off").doesNotContain("on", "reboot");
        await().atMost(Duration.ofSeconds(10)).until(() -> !new FenceMemory(paths).recall().confirmed().isEmpty());
        assertThat(new FenceMemory(paths).recall().confirmed()).containsOnlyKeys(new NodeName("node2"));
    }

    @Test
    void holdsANodeOffUntilTheTakeoverEnds() throws Exception {
        twoMethods("on", "on");
        cmand.takeOver(Kind.ORDERED, false);
        assertThat(asked()).isInstanceOf(CmanRequest.ReportFenced.class);
        Files.writeString(trace("fence_first.power"), "off");
        cmand.takeOver(Kind.ORDERED, false);
        assertThat(asked()).isInstanceOf(CmanRequest.ReportFenced.class);
        assertThat(switched()).containsExactly("off", "off");

        cmand.endTakeover();

        await().atMost(Duration.ofSeconds(10)).until(() -> switched().equals(List.of("off", "off", "on")));
    }

    @Test
    void aNodeThatHadToStayOffIsNotSwitchedOnByTheNextFencing() throws Exception {
        twoMethods("on", "on");
        cmand.takeOver(Kind.ORDERED, true);
        assertThat(asked()).isInstanceOf(CmanRequest.ReportFenced.class);
        Files.writeString(trace("fence_first.power"), "off");
        cmand.endTakeover();
        cmand.takeOver(Kind.ORDERED, false);
        assertThat(asked()).isInstanceOf(CmanRequest.ReportFenced.class);
        cmand.endTakeover();

        // This fencing waits for any "on" before it.
        cmand.fail();

        assertThat(asked()).isInstanceOf(CmanRequest.ReportFenced.class);
        assertThat(switched()).containsExactly("off", "off", "off");
    }

    @Test
    void theNextFencedSwitchesOnWhatAnInterruptedRebootHasSwitchedOff() throws Exception {
        restartHalfwayThroughAReboot(false);

        assertThat(asked()).isInstanceOf(CmanRequest.ReportFenced.class);
        assertThat(switched()).containsExactly("reboot", "reboot");
        assertThat(paths.runFolder().resolve("fenced.plugs")).doesNotExist();
    }

    @Test
    void aNodeThatHasBeenAMemberSinceAnInterruptedRebootStaysOff() throws Exception {
        restartHalfwayThroughAReboot(true);
        cmand.fail();

        assertThat(asked()).isInstanceOf(CmanRequest.ReportFenced.class);
        assertThat(switched()).containsExactly("reboot", "off");
    }

    @ParameterizedTest(name = "the node rejoins during {0}")
    @CsvSource({"reboot, reboot reboot off", "status, off off"})
    void switchesANodeOnOnceIfAnAbandonedOrderMayHaveCutItsPower(String slow, String actions) throws Exception {
        twoMethods("on", "on");
        awaitDecision("devices checked");
        Files.writeString(trace("fence_first"), """
                [ "${action:-reboot}" = %s ] && mkdir "$0.once" || exit 0
                exec sleep 300
                """.formatted(slow), StandardOpenOption.APPEND);
        cmand.fail();
        await().atMost(Duration.ofSeconds(10)).until(() -> Files.exists(trace("fence_first.once")));
        cmand.rejoin();
        awaitDecision("fencing node node2 stopped");
        Files.writeString(trace("fence_first.power"), "off");

        cmand.fail();
        assertThat(asked()).isInstanceOf(CmanRequest.ReportFenced.class);
        cmand.rejoin();
        cmand.fail();
        assertThat(asked()).isInstanceOf(CmanRequest.ReportFenced.class);

        assertThat(switched()).containsExactly(actions.split(" "));
    }

    private void restartHalfwayThroughAReboot(boolean victimReturns) throws Exception {
        twoMethods("on", "on");
        awaitDecision("devices checked");
        Files.writeString(trace("fence_first"), """
                [ -z "$action" ] && mkdir "$0.once" || exit 0
                echo off > "$0.power"
                exec sleep 300
                """, StandardOpenOption.APPEND);
        cmand.fail();
        await().atMost(Duration.ofSeconds(10))
                .until(() -> Files.readString(trace("fence_first.power")), "off\n"::equals);
        client.close();
        fenced.close();
        cmand.close();
        cmand = new FakeCmand(paths);
        if (!victimReturns) {
            cmand.fail();
        }
        start();
        join();
    }

    @Test
    void anOrderedTakeoverDoesNotRunAnAgentThatCanOnlyReboot() throws Exception {
        start();
        join();
        cmand.takeOver(Kind.ORDERED, false);

        awaitDecision("fence_ok can only reboot, but the node must stay off; switch it off, then run:"
                + " fence_ack_manual node2");
        assertThat(cmand.asked()).isEmpty();
        assertThat(trace("fence_ok.told")).doesNotExist();
    }

    private List<String> switched() throws IOException {
        return Files.readAllLines(trace("fence_first.told")).stream().filter(one -> !one.equals("status")).toList();
    }

    @Test
    void aBackupMethodsOffEndsNoWait() throws Exception {
        twoMethods("on", "off");
        awaitDecision("first fence method of node2 checked: power is on");
        cmand.fallSilent();
        awaitDecision("attempt 1: power is on");
        assertThat(cmand.asked()).isEmpty();
    }

    @Test
    void reportsAMemberThatNoMethodCallsOn() throws Exception {
        twoMethods("off", "off");
        awaitDecision("node2 is a running member, but no fence method says that it is on");
        assertThat(new FenceMemory(paths).recall().confirmed()).isEmpty();
    }
}
