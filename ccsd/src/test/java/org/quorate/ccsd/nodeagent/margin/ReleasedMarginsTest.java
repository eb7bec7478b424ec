package org.quorate.ccsd.nodeagent.margin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.margin.Timed;
import org.quorate.testing.StoredFiles;

/** The margins as each release has stored them. */
class ReleasedMarginsTest {
    @TempDir
    private Path root;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # release | margins | longest silence
        0.6.0     | 12      | 1000
        """)
    void readsEveryMargin(String release, int count, long silenceMillis) throws IOException {
        var file = StoredFiles.copy(release, "a", root).resolve("var/lib/cluster/ccsd.margins");

        assertThat(new MarginFile(file, "disk").read()).hasSize(count)
                .filteredOn(margin -> margin.timed().equals(Timed.ofNode(Timed.Kind.SILENCE, "10.77.0.2")))
                .singleElement().returns(10_000L, margin -> margin.limit().millis())
                .returns(silenceMillis, margin -> margin.longest().millis());
    }
}
