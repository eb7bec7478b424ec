package org.quorate.tools.admin.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeRunTest {
    private static final Effect.Service DB = new Effect.Service("service:db", true, true, List.of("db stops"));
    private static final Effect.Service APP = new Effect.Service("service:app", true, true, List.of("app stops"));
    private static final Map<String, Effect> EFFECTS = Map.of(
            "harmless", Effect.NONE,
            "meant", new Effect(List.of(), List.of(DB), List.of()).meaningToStop("service:db"::equals),
            "strands", new Effect(List.of(), List.of(DB, APP), List.of()).meaningToStop("service:db"::equals),
            "unknown", Effect.unknown("rgmanager does not answer"));

    private final StringWriter out = new StringWriter();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # effect | dry run | force | result    | status | printed, in this order
        harmless | false   | false | DONE      | 0      | No running service is interrupted.;acts;waits
        harmless | true    | false | PREDICTED | 0      | No running service is interrupted.
        meant    | false   | false | DONE      | 0      | db stops;acts;waits
        strands  | false   | false | REFUSED   | 4      | db stops;app stops
        strands  | true    | false | REFUSED   | 4      | db stops;app stops
        strands  | true    | true  | PREDICTED | 0      | db stops;app stops
        strands  | false   | true  | DONE      | 0      | db stops;app stops;acts;waits
        unknown  | false   | false | REFUSED   | 4      | Warning: the effect on the services is unknown, because \
        rgmanager does not answer
        """)
    void aChangeIsPredictedAndThenMadeOrRefused(String effect, boolean dryRun, boolean force, ChangeRun.Result result,
            int status, String printed) throws IOException, InterruptedException {
        var change = PlannedChange.of(EFFECTS.get(effect), progress -> progress.println("acts"));

        var end = run(dryRun, force, change);

        assertThat(end.result()).isEqualTo(result);
        assertThat(end.result().exitStatus()).isEqualTo(status);
        assertThat(out.toString().lines()).containsExactly(printed.split(";"));
        assertThat(end.json(change)).contains("\"changed\" : " + (status == 0));
    }

    @Test
    void aRefusalNamesOnlyTheServicesThatWereNotMeant() throws IOException, InterruptedException {
        assertThat(run(false, false, PlannedChange.of(EFFECTS.get("strands"), _ -> { })).message())
                .contains("service:app would not run", "--force").doesNotContain("service:db");
    }

    @Test
    void aDryRunFailsIfItsOrderWouldButOnlyRgmanagerRefusesTheRealOne() throws IOException, InterruptedException {
        var effect = Effect.NONE.and(new Effect(List.of("it is frozen"), List.of(), List.of(), true));
        var change = PlannedChange.of(effect.meaningToStop(_ -> true), progress -> progress.println("acts"));

        assertThatIOException().isThrownBy(() -> run(true, false, change)).withMessageContaining("would fail");
        assertThat(out.toString()).contains("it is frozen").doesNotContain("acts");
        assertThat(run(false, false, change).result()).isEqualTo(ChangeRun.Result.DONE);
    }

    @Test
    void nothingIsAwaitedIfNothingChanges() throws IOException, InterruptedException {
        var change = PlannedChange.none("It is so.");

        assertThat(run(false, false, change).json(change)).contains("\"unchanged\"", "\"changed\" : false");
        assertThat(out.toString().lines()).containsExactly("It is so.");
    }

    private ChangeRun.End run(boolean dryRun, boolean force, PlannedChange change)
            throws IOException, InterruptedException {
        var progress = new PrintWriter(out, true);
        return new ChangeRun(dryRun, force, progress).run(change, Optional.of(() -> {
            progress.println("waits");
            return new ChangeRun.End(ChangeRun.Result.DONE, "settled");
        }));
    }
}
