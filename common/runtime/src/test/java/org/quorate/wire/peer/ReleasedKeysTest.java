package org.quorate.wire.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.testing.StoredFiles;

/** The cluster keys as each release has stored them in the first step of a change. */
class ReleasedKeysTest {
    @TempDir
    private Path root;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | old key begins | id of the new
        0.3.0     | e0d783acbeb5   | b8f56320df6d
        0.4.0     | 2b9b0b08c920   | a519b63bca1d
        0.5.0     | 74c6edb43526   | 33de717ecb44
        0.6.0     | c38ae5895a00   | 0d614606fb9a
        """)
    void readsBothKeys(String release, String oldStart, String newId) throws Exception {
        var keys = new KeyFiles(StoredFiles.copy(release, "key-change", root).resolve("authkey")).read();

        assertThat(HexFormat.of().formatHex(keys.oldest().bytes())).hasSize(256).startsWith(oldStart);
        assertThat(keys.newest().id()).as("as 'ccs_tool rekey' has printed it").isEqualTo(newId);
        assertThat(keys.switched()).isFalse();
    }
}
