package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Promela model of rgmanager's stored values holds, and every short cut loses a confirmed value. */
@Tag("system")
@Tag("nightly")
@Tag("part-model")
class StoredValuesModelTest {
    @ParameterizedTest(name = "{0} nodes, {1} steps, short cut {2}")
    @CsvSource({"3, 5, 0", "3, 5, FORMER_RELEASE", "3, 5, WRITE_BEFORE_RECORD", "3, 5, RECORD_BEFORE_STORED",
        "3, 5, MAJORITY_OF_VIEW", "3, 5, NEWCOMER_KEEPS"})
    void searchGivesExpectedResult(int nodes, int steps, String shortCut, @TempDir Path folder) throws Exception {
        var output =
                SpinSearch.run("stored", folder, "-DNODES=" + nodes, "-DSTEPS=" + steps, "-DSHORT_CUT=" + shortCut);

        if (shortCut.equals("0")) {
            assertThat(output).contains("errors: 0").doesNotContain("not completed", "too small");
        } else {
            assertThat(output).contains("assertion violated (table.value>=confirmed)");
        }
    }

    @ParameterizedTest(name = "{0} nodes, {1} steps, short cut {2}")
    @CsvSource({"2, 7, 0", "3, 4, 0", "2, 7, NO_RIVALS", "2, 7, FORCE_ALWAYS_WINS"})
    void forcedStartsLoseOnlyWhatTheyGiveUp(int nodes, int steps, String shortCut, @TempDir Path folder)
            throws Exception {
        var output = SpinSearch.run("stored", folder, "-DNODES=" + nodes, "-DSTEPS=" + steps, "-DFORCES=2",
                "-DSHORT_CUT=" + shortCut);

        if (shortCut.equals("0")) {
            assertThat(output).contains("errors: 0").doesNotContain("not completed", "too small");
        } else {
            assertThat(output).contains("assertion violated (missing==0)");
        }
    }
}
