package org.quorate.fenced;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.daemon.Context;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.fence.FenceClient;
import org.quorate.system.Paths;

/** The command of the package fence-agents, which writes a node's name into a pipe as soon as there is one. */
class OverridePipeTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @TempDir
    private Path root;
    private Paths paths;
    private FakeCmand cmand;
    private Closeable fenced;
    private FenceClient client;

    @BeforeEach
    void start() throws Exception {
        paths = new Paths(root);
        Files.createDirectories(paths.configFolder());
        Files.writeString(paths.clusterConf(), """
                <cluster name="test" config_version="1">
                  <fence_daemon post_join_delay="0"/>
                  <clusternodes>
                    <clusternode name="node1" nodeid="1"><fence/></clusternode>
                    <clusternode name="node2" nodeid="2">
                      <fence><method name="1"><device name="dev"/></method></fence>
                    </clusternode>
                  </clusternodes>
                  <fencedevices><fencedevice name="dev" agent="fence_test"/></fencedevices>
                </cluster>
                """);
        agent("echo no power >&2; exit 1");
        cmand = new FakeCmand(paths);
        fenced = Fenced.start(new Context("fenced", paths, List.of(), false));
        client = FenceClient.at(paths.socket("fenced"), "test");
        client.join();
        await().atMost(LIMIT).ignoreExceptions().until(() -> client.domain().members().contains(1));
    }

    private void agent(String body) throws IOException {
        var folder = Files.createDirectories(paths.at("usr/share/quorate/fence"));
        var agent = Files.writeString(folder.resolve("fence_test"), "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwx------"));
    }

    @AfterEach
    void end() throws IOException {
        client.close();
        fenced.close();
        cmand.close();
        assertThat(pipe()).doesNotExist();
    }

    private Path pipe() {
        return paths.at("/var/run/cluster/fenced_override");
    }

    /** What that command does once its question is answered. */
    private void acknowledge(String node) throws Exception {
        var command = new ProcessBuilder("sh", "-c", "while ! [ -e \"$0\" ]; do sleep 1; done; echo $1 > \"$0\"",
                pipe().toString(), node).start();
        assertThat(command.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)).as("the command ends").isTrue();
    }

    @Test
    void acceptsAnOverrideWhenAgentsFail() throws Exception {
        cmand.fail();
        await().atMost(LIMIT).until(() -> client.domain().victims() == 1);

        acknowledge("node2");

        assertThat(cmand.asked().poll(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isEqualTo(new CmanRequest.ReportFenced(new NodeId(2), 3, "override"));
    }

    @Test
    void ignoresAnOverrideForAHealthyNode() throws Exception {
        acknowledge("node2");
        await().atMost(LIMIT).until(() -> client.decisions().stream()
                .anyMatch(line -> line.endsWith("node2 does not have to be fenced")));
        cmand.fail();
        await().atMost(LIMIT).until(() -> client.decisions().stream().anyMatch(line -> line.contains("next try in")));
        agent("exit 0");

        assertThat(cmand.asked().poll(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isEqualTo(new CmanRequest.ReportFenced(new NodeId(2), 3, "agent"));
    }
}
