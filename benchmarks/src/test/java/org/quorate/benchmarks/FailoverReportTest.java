package org.quorate.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.benchmarks.FailoverRound.Step;

class FailoverReportTest {
    @Test
    void readsTheStepsOfQuorate() throws IOException {
        var round = round("quorate");
        assertThat(round.suite()).isEqualTo("quorate");
        assertThat(round.steps()).isEqualTo(Map.of(Step.MEMBERSHIP, 1423L, Step.FENCING_BEGAN, 6953L,
                Step.FENCED, 6953L, Step.TAKEN_OVER, 7362L, Step.ANSWERED, 8272L));
        assertThat(round.spoilt()).isFalse();
    }

    @Test
    void readsTheStepsOfPacemakerWhoseLogsHaveNoYear() throws IOException {
        assertThat(round("pacemaker").steps()).isEqualTo(Map.of(Step.SILENCE_NOTICED, 956L, Step.MEMBERSHIP, 2156L,
                Step.FENCING_BEGAN, 2284L, Step.FENCED, 2284L, Step.TAKEN_OVER, 2540L, Step.ANSWERED, 6688L));
    }

    @Test
    void leavesOutRoundsInWhichANodeWithPowerWasToBeFenced() throws IOException {
        var lines = Stream.concat(lines("quorate").stream(), Stream.of("event 1797735380.000000 q1 spoilt")).toList();
        var spoilt = FailoverRound.parse(lines, ZoneOffset.UTC);
        assertThat(spoilt.spoilt()).isTrue();
        assertThat(FailoverReport.of(List.of(spoilt, round("pacemaker")))).first().asString()
                .startsWith("Left out: 1 ");
    }

    @Test
    void comparesMediansOfTheSameSetting() {
        var report = FailoverReport.of(List.of(answered("quorate", 1000), answered("quorate", 3000),
                answered("quorate", 1400), answered("pacemaker", 4000)));
        assertThat(report).anySatisfy(line -> assertThat(line.trim().split(" {2,}")).containsExactly(
                "crash", "2", "1000", "1400 (1000 to 3000) [3]", "4000 (4000 to 4000) [1]", "0.35"));
    }

    @Test
    void hasARowForEachSuiteAndSetting() {
        assertThat(FailoverReport.rows(List.of(answered("quorate", 1000), answered("quorate", 3000),
                answered("quorate", 1400), answered("pacemaker", 4000))))
                .containsExactly("pacemaker crash 2 1000 4000 4000 4000", "quorate crash 2 1000 1400 1000 3000");
    }

    private static FailoverRound answered(String suite, long millis) {
        return new FailoverRound(suite, "crash", 2, "1000", new EnumMap<>(Map.of(Step.ANSWERED, millis)), false);
    }

    private static FailoverRound round(String suite) throws IOException {
        return FailoverRound.parse(lines(suite), ZoneOffset.UTC);
    }

    private static List<String> lines(String suite) throws IOException {
        try (var file = FailoverReportTest.class.getResourceAsStream(suite + ".round")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }
}
