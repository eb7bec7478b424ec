package org.quorate.fenced;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.fence.MethodTime;
import org.quorate.system.Paths;
import org.quorate.testing.StoredFiles;

/** The files of fenced as each release has stored them. */
class ReleasedMemoryTest {
    @TempDir
    private Path root;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | folder  | node      | fingerprint
        0.3.0     | a       | 10.77.0.2 | 83f71ed7
        0.4.0     | a       | 10.77.0.2 | 83f71ed7
        0.5.0     | a       | 10.77.0.2 | 83f71ed7
        0.6.0     | fencing | 10.77.0.2 | 83f71ed7
        """)
    void recallsTheDeviceThatHasAnswered(String release, String part, String node, String method) throws IOException {
        var paths = new Paths(StoredFiles.copy(release, part, root));

        assertThat(new FenceMemory(paths).recall().confirmed()).containsEntry(new NodeName(node), method);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | fingerprint | ms
        0.6.0     | 83f71ed7    | 33
        """)
    void recallsTheTimeOfAFencing(String release, String method, long millis) throws IOException {
        var paths = new Paths(StoredFiles.copy(release, "fencing", root));

        assertThat(new FenceMemory(paths).recall().times())
                .containsExactly(new MethodTime("10.77.0.2", method, millis));
    }
}
