package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The Promela models of fence races and takeovers hold, and every short cut leads to two owners or to none. */
@Tag("system")
@Tag("nightly")
@Tag("part-model")
class FencingModelsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"power", "race", "override"})
    void theRulesHold(String model) throws Exception {
        assertThat(SpinSearch.run(model, folder)).contains("errors: 0").doesNotContain("not completed", "too small");
    }

    @ParameterizedTest
    @CsvSource({"race, SUCCESS_RELEASES", "race, LEASE_IGNORES_KEY", "race, LEASE_FROM_ANSWER", "race, WINNER_CONFIRMS",
        "race, WINNER_NEEDS_NO_KEY", "race, ASKS_AFTER_GAP", "override, SUCCESS_RELEASES",
        "override, LEASE_IGNORES_KEY", "override, LEASE_FROM_ANSWER", "override, OWN_VOTE_SUFFICES",
        "power, UNTESTED_OFF_COUNTS", "power, TURN_FROM_REMOVAL", "power, NO_SECOND_QUERY",
        "power, SLOT_ENDS_AT_ORDER"})
    void aShortCutBreaksThem(String model, String shortCut) throws Exception {
        assertThat(SpinSearch.run(model, folder, "-DSHORT_CUT=" + shortCut)).contains("pan:1: assertion violated");
    }
}
