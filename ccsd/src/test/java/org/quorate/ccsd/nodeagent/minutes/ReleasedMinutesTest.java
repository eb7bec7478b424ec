package org.quorate.ccsd.nodeagent.minutes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.testing.StoredFiles;

/** A node's samples of itself, as each release has stored them. */
class ReleasedMinutesTest {
    @TempDir
    private Path root;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | samples | last time
        0.6.0     | 111     | 1799486095261
        """)
    void readsEverySample(String release, int count, long lastMillis) throws IOException {
        var file = StoredFiles.copy(release, "a", root).resolve("var/lib/cluster/last-minutes");

        var samples = new MinutesFile(file).read();

        assertThat(samples).hasSize(count).map(Sample::wallMillis).isSorted().endsWith(lastMillis);
        assertThat(samples).map(Sample::tokenMillis).contains(10_000);
    }
}
