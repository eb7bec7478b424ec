package org.quorate.fenced;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.fence.MethodTime;
import org.quorate.system.Paths;

class FenceMemoryTest {
    @TempDir
    private Path root;

    @Test
    void recallsTheTimesOfFencingsAndSkipsADamagedLine() throws IOException {
        var paths = new Paths(root);
        var times = List.of(new MethodTime("node 2", "0a1b2c3d", 6300), new MethodTime("node3", "ffffffff", 1));
        var file = paths.stateFolder().resolve("fenced.times");

        new FenceMemory(paths).keep(times);
        await().until(() -> Files.exists(file));
        assertThat(file).hasContent("format 1\n6300 0a1b2c3d node 2\n1 ffffffff node3");

        Files.writeString(file, Files.readString(file) + "99999999999999999999 0a1b2c3d node2\n63");
        assertThat(new FenceMemory(paths).recall().times()).isEqualTo(times);
    }

    @Test
    void recallsWhoMayHaveBeenRunning() {
        var paths = new Paths(root);
        var nodes = List.of(new NodeName("node 2"), new NodeName("node3"));
        var file = paths.stateFolder().resolve("fenced.unheard");

        new FenceMemory(paths).keepUnheard(nodes);
        await().until(() -> Files.exists(file));

        assertThat(file).hasContent("format 1\nnode 2\nnode3");
        assertThat(new FenceMemory(paths).recall().unheard()).isEqualTo(nodes);
    }
}
