package org.quorate.fenced;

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
import org.junit.jupiter.api.io.TempDir;
import org.quorate.daemon.Context;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.fence.FenceClient;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/** The daemon as it is started, on its real socket, with real agents, against a cmand that does as it is told. */
abstract class RunningFenced {
    @TempDir
    private Path root;
    Paths paths;
    FakeCmand cmand;
    Closeable fenced;
    FenceClient client;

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

    void configure(int version, String agent) throws IOException {
        Files.writeString(paths.clusterConf(), """
                <cluster name="test" config_version="%d">
                  <fence_daemon post_join_delay="0" race_delay="1"/>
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

    void agent(String name, String body) throws IOException {
        var folder = Files.createDirectories(paths.at("usr/share/quorate/fence"));
        var file = Files.writeString(folder.resolve(name), """
                #!/bin/sh
                [ "$1" = -o ] && exec echo '<resource-agent><parameters><parameter name="plug"/></parameters>\
                </resource-agent>'
                """ + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    Path trace(String name) {
        return paths.at("usr/share/quorate/fence").resolve(name);
    }

    void start(String... arguments) throws Exception {
        fenced = Fenced.start(new Context("fenced", paths, List.of(arguments), false));
        client = FenceClient.at(paths.socket("fenced"), "test");
    }

    void join() throws Exception {
        client.join();
        await().atMost(Duration.ofSeconds(10)).until(this::isInDomain);
    }

    boolean isInDomain() throws IOException {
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

    CmanRequest asked() throws InterruptedException {
        return cmand.asked().poll(15, TimeUnit.SECONDS);
    }

    /** Gives node2 two methods whose devices are files: {@code NAME.power} is read, {@code NAME.told} written. */
    void twoMethods(String first, String backup) throws Exception {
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

    void awaitDecision(String text) {
        await().atMost(Duration.ofSeconds(30))
                .until(() -> client.decisions().stream().anyMatch(line -> line.contains(text)));
    }
}
