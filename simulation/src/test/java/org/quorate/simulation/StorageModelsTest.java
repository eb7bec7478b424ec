package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Promela model of a pair's race with storage fencing holds, and every short cut leads to two owners. */
@Tag("system")
@Tag("nightly")
@Tag("part-model")
class RaceModelTest {
    @TempDir
    private Path folder;

    @Test
    void theRulesHold() throws Exception {
        assertThat(SpinSearch.run("race", folder)).contains("errors: 0").doesNotContain("not completed", "too small");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SUCCESS_RELEASES", "LEASE_IGNORES_KEY", "LEASE_FROM_ANSWER", "WINNER_CONFIRMS",
        "WINNER_NEEDS_NO_KEY", "ASKS_AFTER_GAP"})
    void aShortCutBreaksThem(String shortCut) throws Exception {
        assertThat(SpinSearch.run("race", folder, "-DSHORT_CUT=" + shortCut)).contains("pan:1: assertion violated");
    }
}
