package org.quorate.fenced.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.config.xml.Setting;
import org.quorate.protocol.cman.NodeName;
import org.quorate.system.Paths;

class PlugHandoverTest {
    private static final NodeName NODE = new NodeName("node2");
    private static final FenceMethod BOTH_SUPPLIES = new FenceMethod("power", List.of(plug("1"), plug("2")));

    private Paths paths;
    private Path file;

    private static FenceDevice plug(String port) {
        return new FenceDevice("strip", "fence_apc", List.of(new Setting("port", port)),
                List.of(new Setting("passwd", "the secret")));
    }

    @BeforeEach
    void leaveOnePlug(@TempDir Path root) throws IOException {
        paths = new Paths(root);
        file = Files.createDirectories(paths.runFolder()).resolve("fenced.plugs");
        new PlugHandover(paths).leave(Map.of(NODE, Set.of(plug("1"))));
    }

    @Test
    void givesOutThatPlugOfThatNodeOnce() {
        assertThat(file).content().doesNotContain("secret");
        var next = new PlugHandover(paths);

        assertThat(next.take(new NodeName("node3"), BOTH_SUPPLIES)).isEmpty();
        assertThat(next.take(NODE, BOTH_SUPPLIES)).containsExactly(plug("1"));
        assertThat(next.take(NODE, BOTH_SUPPLIES)).isEmpty();
        assertThat(new PlugHandover(paths).take(NODE, BOTH_SUPPLIES)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "0, format 1,     PT1M,     1",
        "0, format 2,     PT1M,     0",
        "1, another boot, PT1M,     0",
        "2, soon,         PT1M,     0",
        "2, 0,            P100000D, 1",
        "2, 0,            PT0.1S,   0"})
    void trustsOnlyARecentFileOfThisBoot(int line, String text, Duration validity, int plugs) throws IOException {
        var lines = new ArrayList<>(Files.readAllLines(file));
        lines.set(line, text);
        Files.write(file, lines);

        assertThat(new PlugHandover(paths, validity).take(NODE, BOTH_SUPPLIES)).hasSize(plugs);
    }

    @Test
    void leavesNoFileAfterCompletedFencing() {
        new PlugHandover(paths).leave(Map.of(NODE, Set.of()));

        assertThat(file).doesNotExist();
    }
}
