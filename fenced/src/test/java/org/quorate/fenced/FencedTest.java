package org.quorate.fenced;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.cman.CmanEvent;
import org.quorate.api.cman.CmanRequest;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.NodeName;
import org.quorate.api.cman.Takeover.Kind;
import org.quorate.api.fence.FenceClient;
import org.quorate.api.fence.FenceReply;
import org.quorate.config.ClusterConfig;
import org.quorate.daemon.Context;
import org.quorate.daemon.StartFailure;
import org.quorate.fenced.agent.MethodRuns;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceMessage;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;
import org.quorate.wire.internal.UnheardNode;
import org.slf4j.LoggerFactory;

/** The daemon as it is started, on its real socket, with real agents, against a cmand that does as it is told. */
class FencedTest {
    @TempDir
    private Path root;
    private Paths paths;
    private FakeCmand cmand;
    private Closeable fenced;
    private FenceClient client;

    @BeforeEach
    void prepare() throws IOException {
        paths = new Paths(root);
        Files.createDirectories(paths.configFolder());
        configure(1, "fence_ok");
        agent("fence_ok", "cat > \"$0.told\"; exit 0");
        agent("fence_bad", "echo no power >&2; exit 1");
        agent("fence_slow", "echo $$ > \"$0.new\"; mv \"$0.new\" \"$0.pid\"; sleep 300");
        cmand = new FakeCmand(paths);
    }

    private void configure(int version, String agent) throws IOException {
        Files.writeString(paths.clusterConf(), """
                <cluster name="test" config_version="%d">
                  <fence_daemon post_join_delay="0" race_delay="5"/>
                  <cman two_node="1" expected_votes="1"/>
                  <clusternodes>
                    <clusternode name="node1" nodeid="1"><fence/></clusternode>
                    <clusternode name="node2" nodeid="2">
                      <fence><method name="1"><device name="dev" blade="2"/></method></fence>
                    </clusternode>
                  </clusternodes>
                  <fencedevices><fencedevice name="dev" agent="%s" ipaddr="10.0.0.1"/></fencedevices>
                </cluster>
                """.formatted(version, agent));
    }

    private void agent(String name, String body) throws IOException {
        var folder = Files.createDirectories(paths.at("usr/share/quorate/fence"));
        var file = Files.writeString(folder.resolve(name), """
                #!/bin/sh
                [ "$1" = -o ] && exec echo '<resource-agent><parameters><parameter name="plug"/></parameters>\
                </resource-agent>'
                """ + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private Path trace(String name) {
        return paths.at("usr/share/quorate/fence").resolve(name);
    }

    private void start(String... arguments) throws Exception {
        fenced = Fenced.start(new Context("fenced", paths, List.of(arguments), false));
        client = FenceClient.at(paths.socket("fenced"), "test");
    }

    private void join() throws Exception {
        client.join();
        await().atMost(Duration.ofSeconds(10)).until(this::isInDomain);
    }

    private boolean isInDomain() throws IOException {
        try {
            return client.domain().members().contains(1);
        } catch (RefusedException notYet) {
            return false;
        }
    }

    @AfterEach
    void end() throws IOException {
        if (fenced != null) {
            client.close();
            fenced.close();
        }
        cmand.close();
    }

    @Test
    void usesAConfigurationActivatedDuringStartup() throws Exception {
        agent("fence_new", "touch \"$0.told\"");
        cmand.beforeSubscribing(() -> {
            try {
                configure(2, "fence_new");
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        });
        start();
        join();
        cmand.fail();
        assertThat(asked()).isInstanceOf(CmanRequest.ReportFenced.class);
        assertThat(trace("fence_new.told")).exists();
    }

    private CmanRequest asked() throws InterruptedException {
        return cmand.asked().poll(15, TimeUnit.SECONDS);
    }

    @Test
    void aNodeThatFailsIsCutOffAndReported() throws Exception {
        start();
        join();
        cmand.fail();

        assertThat(asked()).isEqualTo(new CmanRequest.ReportFenced(new NodeId(2), 3, "agent"));
        assertThat(Files.readString(trace("fence_ok.told"))).isEqualTo("plug=2\nnodename=node2\nipaddr=10.0.0.1\n");
        await().atMost(Duration.ofSeconds(10)).until(() -> client.domain().nodes().get(1).how().equals("agent"));
        assertThat(client.domain().victims()).isZero();
    }

    @Test
    void anUndeclaredStorageAgentReleasesNothingAndFailsItsTest() throws Exception {
        configure(1, "fence_san");
        Files.setPosixFilePermissions(Files.writeString(trace("fence_san"), """
                #!/bin/sh
                [ "$1" != -o ] || exec echo '<resource-agent><parameters><parameter name="action">\
                <content default="off"/></parameter></parameters><actions><action name="status"/>\
                <action name="off"/><action name="on"/></actions></resource-agent>'
                grep -q action=status || touch "$0.cut"
                """), PosixFilePermissions.fromString("rwx------"));
        start();
        join();
        awaitDecision("fence device dev of node2: fence_san cannot reboot, so it leaves the node running");

        cmand.fail();

        awaitDecision("method 1 failed: fence_san cannot reboot");
        assertThat(cmand.asked()).noneMatch(CmanRequest.ReportFenced.class::isInstance);
        assertThat(trace("fence_san.cut")).doesNotExist();
    }

    /** Gives node2 two methods whose devices are files: {@code NAME.power} is read, {@code NAME.told} written. */
    private void twoMethods(String first, String backup) throws Exception {
        Files.writeString(paths.clusterConf(), Files.readString(paths.clusterConf())
                .replace("fence_ok", "fence_first")
                .replace("</method>", "</method><method name=\"2\"><device name=\"backup\"/></method>")
                .replace("</fencedevices>", "<fencedevice name=\"backup\" agent=\"fence_backup\"/></fencedevices>"));
        for (var name : List.of("fence_first", "fence_backup")) {
            Files.setPosixFilePermissions(Files.writeString(trace(name), """
                    #!/bin/sh
                    [ "$1" != -o ] || exec echo '<resource-agent><parameters><parameter name="action"/></parameters>\
                    <actions><action name="status"/><action name="off"/><action name="on"/></actions></resource-agent>'
                    action=$(sed -n 's/^action=//p')
                    echo "${action:-reboot}" >> "$0.told"
                    [ "$action" != status ] || [ "$(cat "$0.power")" = on ] || { echo 'Status: OFF'; exit 2; }
                    """), PosixFilePermissions.fromString("rwx------"));
        }
        Files.writeString(trace("fence_first.power"), first);
        Files.writeString(trace("fence_backup.power"), backup);
        start();
        join();
    }

    private void awaitDecision(String text) {
        await().atMost(Duration.ofSeconds(30))
                .until(() -> client.decisions().stream().anyMatch(line -> line.contains(text)));
    }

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
    void namesTheNodeWhoseFencingItsLastBootHasBegun() throws Exception {
        Files.writeString(Files.createDirectories(paths.stateFolder()).resolve("fenced.unheard"), "format 1\nnode2\n");
        cmand.takeOver(Kind.STARTUP, false);

        start();

        assertThat(asked()).isInstanceOfSatisfying(CmanRequest.Send.class,
                send -> assertThat(UnheardNode.read(send.payload())).contains(new UnheardNode(new NodeId(2))));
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

    @Test
    void doesNotFenceOutsideTheDomain() throws Exception {
        start();
        cmand.fail();
        assertThatThrownBy(() -> client.domain()).isInstanceOf(RefusedException.class);
        client.join();

        assertThat(asked()).isEqualTo(new CmanRequest.ReportFenced(new NodeId(2), 2 + 1, "agent"));
    }

    @Test
    void afterACrashInTheDomainItJoinsByItselfAndAfterAnEndItDoesNot() throws Exception {
        var mark = paths.runFolder().resolve("fenced.joined");
        Files.createDirectories(paths.runFolder());
        Files.writeString(mark, "another boot");
        start();
        assertThat(isInDomain()).isFalse();
        fenced.close();
        assertThat(mark).doesNotExist();
        Files.copy(Path.of("/proc/sys/kernel/random/boot_id"), mark);
        start();
        await().atMost(Duration.ofSeconds(10)).until(this::isInDomain);
        assertThat(mark).exists();
        fenced.close();
        assertThat(mark).as("after an end in order").doesNotExist();
    }

    @Test
    void aPersonMayVouchWhileTheAgentFailsOrHangs() throws Exception {
        configure(1, "fence_slow");
        start();
        join();
        cmand.fail();
        await().atMost(Duration.ofSeconds(10)).until(() -> Files.exists(trace("fence_slow.pid")));
        await().atMost(Duration.ofSeconds(10)).until(() -> client.domain().victimNow() == 2);

        client.acknowledge("NODE2", "root");

        assertThat(asked()).isEqualTo(new CmanRequest.ReportFenced(new NodeId(2), 3, "override"));
        long pid = Long.parseLong(Files.readString(trace("fence_slow.pid")).strip());
        await().atMost(Duration.ofSeconds(10)).until(() -> ProcessHandle.of(pid).isEmpty());
        assertThatThrownBy(() -> client.acknowledge("node2", "root")).isInstanceOf(RefusedException.class)
                .hasMessageContaining("does not have to be fenced");
    }

    @Test
    void aNewConfigurationIsUsedByTheNextAttemptWhichIsLoggedHoweverLate() throws Exception {
        configure(1, "fence_bad");
        Files.writeString(paths.clusterConf(), Files.readString(paths.clusterConf()).replace("\"5\"", "\"1\""));
        start("-R", "3");
        join();
        cmand.fail();
        await().atMost(Duration.ofSeconds(30))
                .until(() -> client.decisions().stream().filter(line -> line.contains("next try")).count() >= 3);
        var log = (Logger) LoggerFactory.getLogger(MethodRuns.class);
        var lines = new ListAppender<ILoggingEvent>();
        lines.start();
        log.addAppender(lines);
        log.setLevel(Level.INFO);
        try {
            configure(2, "fence_ok");
            cmand.tell(new CmanEvent.ConfigurationActive(2));

            assertThat(asked()).isEqualTo(new CmanRequest.ReportFenced(new NodeId(2), 3, "agent"));
            assertThat(lines.list).map(ILoggingEvent::getFormattedMessage)
                    .anyMatch(line -> line.startsWith("fencing node node2 by method 1"));
        } finally {
            log.detachAppender(lines);
            log.setLevel(null);
        }
    }

    @Test
    void manualFencingIsExclusive() throws Exception {
        start();
        join();
        try (var first = FenceClient.at(paths.socket("fenced"), "fence_node");
                var second = FenceClient.at(paths.socket("fenced"), "fence_node")) {
            assertThat(first.beginOperation("node2")).isEqualTo(new FenceReply.Granted());
            var waiting = CompletableFuture.supplyAsync(() -> begin(second));
            cmand.fail();
            await().atMost(Duration.ofSeconds(10)).until(() -> client.domain().victims() == 1);
            assertThat(waiting).isNotDone();

            first.endOperation(true);

            assertThat(waiting.get(10, TimeUnit.SECONDS)).isInstanceOf(FenceReply.AlreadyFenced.class);
            assertThat(asked()).isInstanceOf(CmanRequest.ReportFenced.class)
                    .hasFieldOrPropertyWithValue("how", "external");
        }
    }

    private static FenceReply begin(FenceClient client) {
        try {
            return client.beginOperation("node2");
        } catch (IOException | RefusedException failed) {
            throw new AssertionError(failed);
        }
    }

    @Test
    void releasesTheClaimOfADisconnectedClient() throws Exception {
        start();
        join();
        var first = FenceClient.at(paths.socket("fenced"), "fence_node");
        first.beginOperation("node2");
        first.close();

        assertThat(client.beginOperation("node2")).isEqualTo(new FenceReply.Granted());
        client.endOperation(false);
    }

    @Test
    void theNodeDoesNotLeaveTheClusterFromWithinTheDomain() throws Exception {
        start();
        join();
        client.servicesRunning(1);
        cmand.tell(new CmanEvent.ShutdownAsked(7, false));
        assertThat(asked()).isEqualTo(new CmanRequest.AnswerShutdown(7, false));
        assertThatThrownBy(() -> client.leave()).isInstanceOf(RefusedException.class)
                .hasMessageContaining("found dlm lockspace rgmanager");

        client.servicesRunning(0);
        client.leave();

        await().atMost(Duration.ofSeconds(10)).until(() -> !isInDomain());
        cmand.tell(new CmanEvent.ShutdownAsked(8, false));
        assertThat(asked()).isEqualTo(new CmanRequest.AnswerShutdown(8, true));
    }

    @Test
    void reportsABadOptionInOneLine() {
        assertThatThrownBy(() -> start("-z")).isInstanceOf(StartFailure.class)
                .hasMessage("unknown option -z; try 'fenced -h'");
        assertThatThrownBy(() -> start("-c")).isInstanceOf(StartFailure.class).hasMessageContaining("clean_start");
        assertThatThrownBy(() -> start("-s")).hasMessageContaining("-s is not supported");
        assertThatThrownBy(() -> start("-j")).isInstanceOf(StartFailure.class).hasMessageContaining("an argument");
    }

    @Test
    void explainsAMissingCmand() throws Exception {
        cmand.close();
        assertThatThrownBy(() -> start()).isInstanceOf(StartFailure.class).hasMessageContaining("cman_tool join");
    }
}
