package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OomScoreTest {
    /** Lowering a score needs a privilege, so the inherited one is 1000 whatever the parent is said to have. */
    @ParameterizedTest
    @CsvSource({"-1000, 0", "-1, 0", "0, 1000", "500, 1000"})
    void resetsOnlyTheChildOfAProtectedProcess(int parent, String child) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/choom")), "needs choom");
        var command = new ArrayList<>(List.of("choom", "-n", "1000", "--"));
        command.addAll(OomScore.resetFor(parent));
        command.addAll(List.of("cat", "/proc/self/oom_score_adj"));

        assertThat(new ProcessBuilder(command).redirectErrorStream(true).start().inputReader().readLine())
                .isEqualTo(child);
    }
}
