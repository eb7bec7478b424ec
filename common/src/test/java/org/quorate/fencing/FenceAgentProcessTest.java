package org.quorate.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.system.HungStorage;

class FenceAgentProcessTest {
    @Test
    @Timeout(10)
    void anAgentThatCannotBeKilledFailsAtItsLimit(@TempDir Path folder) throws Exception {
        try (var storage = new HungStorage(folder)) {
            var agent = FenceAgentProcess.start(Path.of("/bin/sh"), List.of("-c", "exec " + storage.touch()), "");
            storage.awaitRequest();
            var end = agent.await(Duration.ofMillis(10));
            assertThat(end.success()).isFalse();
            assertThat(end.why()).isEqualTo("timed out after 0 s, killed, but it hangs in the kernel");
        }
    }
}
