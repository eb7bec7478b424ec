package org.quorate.cman.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.system.Paths;

class RejoinMarkTest {
    private Path directory;
    private RejoinMark mark;

    @BeforeEach
    void set(@TempDir Path root) throws IOException {
        directory = root.resolve("run/cluster/rejoin");
        mark = new RejoinMark(new Paths(root), Duration.ofMillis(50));
        mark.set();
    }

    @Test
    void listsDaemonsUntilTheyStayAway() {
        mark.connected("cman_tool");
        mark.connected("fenced");
        mark.disconnected("fenced");
        mark.connected("fenced");
        mark.connected("rgmanager");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("fenced", "rgmanager");

        mark.disconnected("rgmanager");
        await().until(() -> !Files.exists(directory.resolve("rgmanager")));
        assertThat(directory.toFile().list()).containsExactly("fenced");
    }

    @Test
    void staysRemoved() throws IOException {
        mark.connected("dlmd");
        mark.remove();
        mark.set();
        assertThat(directory).doesNotExist();
    }
}
