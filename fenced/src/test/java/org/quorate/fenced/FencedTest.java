package org.quorate.fenced;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.quorate.daemon.StartFailure;
import org.quorate.fenced.agent.MethodRuns;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.Takeover.Kind;
import org.quorate.protocol.cman.UnheardNode;
import org.quorate.protocol.fence.FenceClient;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.wire.RefusedException;
import org.slf4j.LoggerFactory;

/** How the daemon starts, joins its domain, fences, and answers its clients. */
class FencedTest extends RunningFenced {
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

    @Test
    void namesTheNodeWhoseFencingItsLastBootHasBegun() throws Exception {
        Files.writeString(Files.createDirectories(paths.stateFolder()).resolve("fenced.unheard"), "format 1\nnode2\n");
        cmand.takeOver(Kind.STARTUP, false);

        start();

        assertThat(asked()).isInstanceOfSatisfying(CmanRequest.Send.class,
                send -> assertThat(UnheardNode.read(send.payload())).contains(new UnheardNode(new NodeId(2))));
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
