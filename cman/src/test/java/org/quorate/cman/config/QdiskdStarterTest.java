package org.quorate.cman.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;

class QdiskdStarterTest {
    @TempDir
    private Path root;
    private Path calls;

    @BeforeEach
    void installScript() throws IOException {
        calls = Files.createFile(root.resolve("calls"));
        AtomicFile.write(Files.createDirectories(root.resolve("etc/init.d")).resolve("qdiskd"),
                ("#!/bin/sh\necho $1 >> " + calls + "\nexit 1\n").getBytes(UTF_8), 0755);
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        # configurations        | starts | because
        none none               | 0      | no disk
        label label             | 0      | a qdiskd that was stopped by hand stays stopped
        none label label        | 1      | a disk is added
        none arbiter            | 1      | an arbiter is added
        label none              | 0      | qdiskd ends by itself
        none label none arbiter | 2      | a failed start does not prevent the next
        """)
    void startsQdiskdWhenAnUpdateAddsADisk(String configurations, int starts, String because) throws IOException {
        var all = List.of(configurations.split(" "));
        var starter = new QdiskdStarter(new Paths(root), with(all.getFirst()));
        all.stream().skip(1).map(QdiskdStarterTest::with).forEach(starter::follow);
        starter.await();
        assertThat(Files.readString(calls)).as(because).isEqualTo("start\n".repeat(starts));
    }

    @Test
    void waitsForAQdiskdThatIsStillEnding() throws IOException {
        var paths = new Paths(root);
        Files.createDirectories(paths.runFolder());
        Files.createFile(paths.pidFile("qdiskd"));
        var starter = new QdiskdStarter(paths, with("label"));
        starter.follow(with("none"));
        starter.follow(with("arbiter"));
        await().during(Duration.ofMillis(500)).until(() -> Files.size(calls) == 0);

        Files.delete(paths.pidFile("qdiskd"));
        starter.await();
        assertThat(calls).hasContent("start");
    }

    private static ClusterConfig with(String attribute) {
        return ClusterConfig.read(("<cluster name='c' config_version='1'>"
                + (attribute.equals("none") ? "" : "<quorumd " + attribute + "='q'/>")
                + "<clusternodes><clusternode name='a' nodeid='1'/></clusternodes></cluster>").getBytes(UTF_8))
                .config().orElseThrow();
    }
}
