package org.quorate.tools.prediction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.prediction.Fate;
import org.quorate.prediction.Outcome;
import org.quorate.prediction.Prediction;
import org.quorate.prediction.Remark;
import org.quorate.prediction.Scenario;
import org.quorate.votes.PredictionVotes;

class PredictionReportTest {
    private static PredictionReport report(Outcome... services) {
        return new PredictionReport(Prediction.of(new Scenario(List.of("n1"), false, false),
                new PredictionVotes(true, 2, 2), List.of(), List.of(services), List.of()));
    }

    private static Outcome outcome(String name, Fate fate, String... to) {
        return new Outcome("service:" + name, fate.text(), "n1", List.of(to), List.of(),
                fate == Fate.STOPS ? Remark.NO_NODE.text() : "", fate == Fate.STOPS ? "n2: in maintenance" : "");
    }

    @ParameterizedTest
    @CsvSource({"STAYS, 0", "MOVES, 0", "STARTS, 0", "DISABLED, 0", "DOWN, 1", "STOPS, 2", "WAITS, 2", "UNKNOWN, 3"})
    void exitsAsANagiosPlugin(Fate fate, int status) {
        assertThat(report(outcome("a", fate)).exitStatus()).isEqualTo(status);
    }

    @Test
    void listsWhatGoesDownFirst() {
        var report = report(outcome("a", Fate.MOVES, "n2", "n3"), outcome("b|\nc", Fate.STOPS),
                outcome("d", Fate.STAYS, "n2"));
        assertThat(report.text(false)).isEqualTo("""
                CRITICAL: without n1, quorum holds; going down: service:b  c; services moving: 1, staying: 1
                Quorum holds. Votes: 2 present, 2 needed.
                service:b  c goes down. No node can take it.
                    n2: in maintenance
                service:a moves from n1 to n2 or n3.""");
        assertThat(report.text(true)).endsWith("service:d stays on n2.");
    }

    @Test
    void namesWhatRunsOnWithoutQuorum() {
        var paused = new Outcome("service:a", Fate.STAYS.text(), "n2", List.of("n2"), List.of(),
                Remark.HANDS_OFF.text(), "");
        var report = new PredictionReport(Prediction.of(new Scenario(List.of("n1"), false, false),
                new PredictionVotes(false, 1, 2), List.of(), List.of(paused, outcome("b", Fate.STOPS)), List.of()));
        assertThat(report.text(false)).startsWith("CRITICAL: without n1, quorum is lost; going down: service:b;"
                + " running on paused nodes: service:a\n").endsWith("service:a stays on n2. Its node is paused.");
    }

    @Test
    void writesAllFieldsAsJson() throws IOException {
        assertThat(report(outcome("网\"", Fate.MOVES, "n2")).json()).isEqualTo("""
                {"scenario":{"nodes":["n1"],"disk":false,"clean":false},"verdict":"ok",\
                "votes":{"quorate":true,"present":2,"needed":2},"unfenced":[],"services":[{"service":"service:网\\"",\
                "fate":"moves","from":"n1","to":["n2"],"instances":[],"reason":"","detail":""}],"notes":[]}""");
        assertThat(PredictionReport.failure("no\nmore", true)).isEqualTo("{\"verdict\":\"unknown\",\"error\":\"no\"}");
    }
}
