package org.quorate.tools.pacemaker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static org.quorate.tools.pacemaker.CibText.app;
import static org.quorate.tools.pacemaker.CibText.colocation;
import static org.quorate.tools.pacemaker.CibText.location;
import static org.quorate.tools.pacemaker.CibText.order;
import static org.quorate.tools.pacemaker.CibText.with;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.prediction.Fate;
import org.quorate.prediction.Forecast;
import org.quorate.prediction.Outcome;
import org.quorate.prediction.Prediction;
import org.quorate.prediction.Remark;
import org.quorate.votes.PredictionVotes;

/** The end of an import, with predictions that the tests dictate. The real ones are tested on an installed tree. */
class FailoversTest {
    private static final String BAN = "-INFINITY";

    private static Imported imported(CibText cib, Import.Predictor predictor) {
        return Imported.run(Imported.NO_AGENTS, predictor, cib.toString().getBytes(UTF_8), "-");
    }

    /** One service runs on n1, and goes down with it. */
    private static Import.Predictor losing(String service, boolean quorate) {
        var votes = new PredictionVotes(true, 2, 2);
        return question -> new Forecast("", votes, 0, 0, question.scenarios().stream().map(scenario -> {
            boolean hit = scenario.nodes().contains("n1");
            var outcome = new Outcome("service:" + service, (hit ? Fate.STOPS : Fate.STAYS).text(), "n1",
                    hit ? List.of() : List.of("n1"), List.of(), hit ? Remark.NO_NODE.text() : "", "");
            return Prediction.of(scenario, new PredictionVotes(quorate || !hit, 2, 2), List.of(), List.of(outcome),
                    List.of());
        }).toList());
    }

    @Test
    void endsWithEachNodeAndNamesWhatPacemakerWouldRun() {
        var result = imported(CibText.of(app("a")), losing("a", true));
        assertThat(result.err()).endsWith("""
                With all nodes up:
                  service:a runs on n1.
                If n1 fails:
                  service:a goes down. No node can take it. Pacemaker would run it.
                If n2 fails, no service moves or stops.
                If n3 fails, no service moves or stops.
                Because of the import, these services would stay down: service:a
                """);
        assertThat(result.status()).isEqualTo(1);
    }

    static Stream<Arguments> causes() {
        return Stream.of(
                arguments("it is banned from the other node", 0, List.of(location("a", "n2", BAN))),
                arguments("so is its leader", 0, List.of(location("b", "n2", BAN), with("a", "b"))),
                arguments("so is what it waits for", 0, List.of(location("b", "n2", BAN), order("b", "a"))),
                arguments("it gives way", 0, List.of(colocation("a", "b", BAN))),
                arguments("the other should give way", 1, List.of(colocation("b", "a", BAN))),
                arguments("only a follower that was merged into it is banned", 1,
                        List.of(location("b", "n2", BAN), with("b", "a"), order("a", "b"))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("causes")
    void failsOnlyIfTheCibHasNoReasonForTheOutage(String cause, int status, List<String> constraints) {
        var cib = new CibText(2).resources(app("a"), app("b")).constraints(constraints.toArray(String[]::new));
        assertThat(imported(cib, losing("a", true)).status()).as(cause).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"2, '', 1", "3, no-quorum-policy=ignore, 1", "3, '', 0"})
    void aLossOfQuorumFailsWherePacemakerNeededNoMajority(int nodes, String options, int status) {
        var result = imported(new CibText(nodes).resources(app("a")).options(options), losing("a", false));
        assertThat(result.err()).contains("If n1 fails, quorum is lost and all services stop.");
        assertThat(result.status()).isEqualTo(status);
    }

    @Test
    void saysSoIfThereIsNoPrediction() {
        var result = imported(CibText.of(app("a")), _ -> {
            throw new IOException("it took too long");
        });
        assertThat(result.err()).contains("The failovers are NOT CHECKED: it took too long.");
        assertThat(result.status()).isOne();
        assertThat(result.out()).contains("<service name=\"a\"");
    }
}
