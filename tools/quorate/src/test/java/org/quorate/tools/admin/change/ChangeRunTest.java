package org.quorate.tools.admin.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.health.ClusterStatus;
import org.quorate.system.Paths;
import org.quorate.testing.SourceTree;
import org.quorate.tools.admin.change.Objection.Key;

class ChangeRunTest {
    private static final Effect.Service DB = new Effect.Service("service:db", true, true, List.of("db stops"));
    private static final Effect.Service APP = new Effect.Service("service:app", true, true, List.of("app stops"));
    private static final Map<String, Effect> EFFECTS = Map.of(
            "harmless", Effect.NONE,
            "meant", new Effect(List.of(), List.of(DB), List.of()).meaningToStop("service:db"::equals),
            "strands", new Effect(List.of(), List.of(DB, APP), List.of()).meaningToStop("service:db"::equals),
            "unknown", Effect.unknown("rgmanager does not answer"));

    private final StringWriter out = new StringWriter();
    private Consent consent = Consent.NONE;
    private Undoing undoing = Undoing.NEVER;
    private boolean together = true;
    /** How many of the next waits end with a failed service. */
    private int failures;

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
        unknown  | false   | true  | DONE      | 0      | Warning: the effect on the services is unknown, because \
        rgmanager does not answer;acts;waits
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
    void aWayBackThatTheFailureHasBlockedIsNotOffered() throws IOException, InterruptedException {
        failures = 1;
        var change = new PlannedChange(Effect.NONE, true, true, _ -> { },
                Optional.of(new PlannedChange.Undo(List.of("start"), _ -> PlannedChange.none(""), false)));

        var end = run(false, false, change);

        assertThat(end.message()).isEqualTo("error 1; 'quorate status' says what to do");
        assertThat(end.json(change)).doesNotContain("start");
    }

    @Test
    void aRefusalNamesOnlyTheServicesThatWereNotMeant() throws IOException, InterruptedException {
        assertThat(run(false, false, PlannedChange.of(EFFECTS.get("strands"), _ -> { })).message())
                .contains("service:app would not run", "--override service-down").doesNotContain("service:db");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # --yes | --override     | the end of the message
        false   | margin         | sure; a slip; no majority. To go ahead, add --yes --override mistake,quorum
        true    | margin         | because a slip; no majority. To go ahead, add --override mistake,quorum
        true    | mistake        | because no majority. To go ahead, add --override quorum
        false   | mistake,quorum | because sure. To go ahead, add --yes
        true    | mistake,quorum | settled
        """)
    void eachAnswerCoversOnlyItsOwnObjection(boolean yes, String keys, String message) throws Exception {
        consent = Consent.of(yes, List.of(keys.split(",")));
        var effect = Effect.NONE.risking(Key.CONFIRMATION, "sure").risking(Key.MISTAKE, "a slip")
                .risking(Key.QUORUM, "no majority");

        assertThat(run(false, false, PlannedChange.of(effect, _ -> { })).message()).endsWith(message);
    }

    @ParameterizedTest
    @CsvSource({"all", "confirmation", "''"})
    void anUnknownKeyIsRefused(String word) {
        assertThatIOException().isThrownBy(() -> Consent.of(true, List.of(word))).isInstanceOf(WrongInput.class);
    }

    @Test
    void theManualExplainsEachKey() throws IOException {
        assertThat(Files.readString(SourceTree.at("docs/man/quorate.md")))
                .contains(Consent.words().stream().map(word -> "\n* `" + word + "`: ").toList());
    }

    @Test
    void aRefusalIsGivenOnce() throws IOException, InterruptedException {
        var end = run(false, false, PlannedChange.of(EFFECTS.get("unknown").noting("version 4"), _ -> { }));

        assertThat(end.message()).contains("rgmanager does not answer");
        assertThat(out.toString()).isEqualTo("version 4\n");
    }

    @Test
    void aReaderOfThePreviewAloneGetsTheReasonsToo() throws IOException, InterruptedException {
        together = false;

        run(false, false, PlannedChange.of(EFFECTS.get("unknown"), _ -> { }));

        assertThat(out.toString()).startsWith("Warning: ").contains("rgmanager does not answer");
    }

    @Test
    void aRefusedOrderDoesNotAnnounceItsEffect() {
        var moves = new Effect.Service("service:db", true, false, List.of("db moves to n3"));
        var effect = new Effect(List.of("n2 is not ready"), List.of(moves), List.of(), true);
        var change = PlannedChange.of(effect, _ -> { });

        assertThatIOException().isThrownBy(() -> run(false, false, change)).withMessageContaining("n2 is not ready");
        assertThat(out.toString().lines()).containsExactly("Only with --override failure: db moves to n3");
    }

    @Test
    void aFailureIsToldBeforeALossOfDataIsAskedFor() throws Exception {
        var change = PlannedChange.of(new Effect(List.of("no copy is fit"), List.of(), List.of(), true)
                .risking(Key.DATA_LOSS, "a loss"), progress -> progress.println("acts"));

        assertThatIOException().isThrownBy(() -> run(false, false, change))
                .withMessage("nothing was changed: no copy is fit");
        consent = Consent.of(false, List.of("failure"));
        assertThat(run(false, false, change).message()).endsWith("add --override data-loss");
        assertThat(out.toString()).doesNotContain("acts");
    }

    @Test
    void anOrderThatWouldFailIsGivenOnlyByForce() throws IOException, InterruptedException {
        var effect = Effect.NONE.noting("version 4")
                .and(new Effect(List.of("it is frozen"), List.of(), List.of(), true));
        var change = PlannedChange.of(effect.meaningToStop(_ -> true), progress -> progress.println("acts"));

        assertThatIOException().isThrownBy(() -> run(true, false, change))
                .withMessage("nothing was changed: it is frozen");
        assertThatIOException().isThrownBy(() -> run(false, false, change)).withMessageContaining("it is frozen");
        assertThat(out.toString().lines()).containsExactly("version 4", "version 4");
        assertThat(run(false, true, change).result()).isEqualTo(ChangeRun.Result.DONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        # order fails | undo  | failures | result | message
        false         | false | 1        | FAILED | error 1; to undo the change, run: quorate service stop 'my db'
        true          | false | 1        | FAILED | error 1; to undo the change, run: quorate service stop 'my db'
        false         | true  | 1        | UNDONE | error 1; the change was undone
        false         | true  | 2        | FAILED | error 2; the undoing has failed too: error 1
        """)
    void aFailedServiceEndsTheRunWithTheWayBack(boolean orderFails, boolean undo, int failing, ChangeRun.Result result,
            String message) throws IOException, InterruptedException {
        undoing = undo ? new Undoing.Always(Optional.empty()) : Undoing.NEVER;
        failures = failing;
        var change = PlannedChange.of(EFFECTS.get("meant"), _ -> {
            if (orderFails) {
                throw new IOException("Failure");
            }
        }).undoneBy(_ -> PlannedChange.of(EFFECTS.get("strands"), progress -> progress.println("goes back")),
                "service", "stop", "my db");

        var end = run(false, false, change);

        assertThat(end).isEqualTo(new ChangeRun.End(result, message));
        assertThat(out.toString().contains("goes back")).isEqualTo(undo);
        assertThat(end.json(change).contains("\"my db\"")).isEqualTo(result == ChangeRun.Result.FAILED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # order fails | undo  | n1 is up | result | message
        true          | true  | true     | UNDONE | n2 has left; after that, db runs on n3; the change was undone
        true          | false | true     | FAILED | n2 has left; after that, db runs on n3; to undo the change, run:
        true          | true  | false    | FAILED | the undoing has failed too: n1 is away; now db runs on n3
        false         | true  | true     | UNDONE | the change did not last: db runs on n3; the change was undone
        false         | false | true     | FAILED | the change did not last: db runs on n3; to undo the change, run:
        """)
    void aMoveThatEndsOnAThirdNodeHasFailed(boolean orderFails, boolean undo, boolean homeIsUp, ChangeRun.Result result,
            String message) throws IOException, InterruptedException {
        undoing = undo ? new Undoing.Always(Optional.empty()) : Undoing.NEVER;
        var change = move(orderFails, new PlannedChange.Whereabouts(false, false, false, "db runs on n3"), homeIsUp);

        var end = run(false, false, change);

        assertThat(end.result()).isEqualTo(result);
        assertThat(end.message()).contains(message);
        assertThat(out.toString().lines().dropWhile(line -> !line.equals("waits")).anyMatch("goes back"::equals))
                .isEqualTo(result == ChangeRun.Result.UNDONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # state before | replicated | way back | it risks  | failures | result | the message has
        started        | false      | config   | MISTAKE   | 1        | UNDONE | an outage of service:db of up to
        started        | true       | config   | MISTAKE   | 1        | FAILED | to undo the change, run
        stopped        | false      | config   | MISTAKE   | 2        | UNDONE | add --no-undo
        disabled       | false      | service  | MISTAKE   | 1        | FAILED | to undo the change, run
        started        | false      | config   | DATA_LOSS | 1        | FAILED | not undone, because a risk
        started        | false      | config   | MISTAKE   | 2        | FAILED | the undoing has failed too
        """)
    void byDefaultAFailureIsUndoneWhereThatIsSafe(String state, boolean replicated, String way, Key risk, int failing,
            ChangeRun.Result result, String message) throws Exception {
        var none = ClusterStatus.stopped(List.of());
        var node = new ClusterStatus.Node("n1", 1, 1, "member", true, false, 1, 0, 0, List.of());
        var status = new ClusterStatus("c", "n1", 1, none.quorum(), List.of(node), true, false,
                List.of(new ClusterStatus.Service("service:db", state, "n1", "", 0, 0, false, false)),
                replicated ? List.of(new ClusterStatus.Instance("service:db", "n1", "started", "", "", "", true, 0))
                        : List.of(), none.evidence());
        undoing = new Undoing.IfSafe(status, () -> Optional.of(status));
        failures = failing;
        var change = PlannedChange.of(EFFECTS.get("meant"), _ -> { }).undoneBy(_ -> PlannedChange
                .of(Effect.NONE.risking(risk, "a risk"), progress -> progress.println("goes back")), way);

        var end = run(false, false, change);

        assertThat(end.result()).isEqualTo(result);
        assertThat(end.message()).contains(message);
        assertThat(out.toString().contains("goes back")).isEqualTo(result == ChangeRun.Result.UNDONE || failing > 1);
    }

    @Test
    void aRefusedMoveSaysWhyNothingIsUndone() {
        undoing = new Undoing.Always(Optional.empty());
        var change = move(true, new PlannedChange.Whereabouts(false, true, false, "db runs on n1"), true);

        assertThatIOException().isThrownBy(() -> run(false, false, change)).withMessage("n2 has left");
        assertThat(out.toString()).contains("Nothing is undone, because db runs on n1 as before.");
    }

    @Test
    void aMoveThatLosesAgainstAStopOffersNoMoveBack() throws Exception {
        var change = move(true, new PlannedChange.Whereabouts(false, false, true, "db is stopped"), true);

        assertThat(run(false, false, change).message()).contains("db is stopped").doesNotContain("to undo");
    }

    private static PlannedChange move(boolean orderFails, PlannedChange.Whereabouts afterwards, boolean homeIsUp) {
        return PlannedChange.of(Effect.NONE, _ -> {
            if (orderFails) {
                throw new IOException("n2 has left");
            }
        }).aimingAt(() -> Optional.of(afterwards)).undoneBy(_ -> {
            if (!homeIsUp) {
                throw new IOException("n1 is away");
            }
            return PlannedChange.of(Effect.NONE, progress -> progress.println("goes back"));
        }, "service", "move", "db", "n1");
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
        var run = new ChangeRun(dryRun, force ? Consent.ALL : consent, undoing, Paths.ofSystem(), progress,
                together);
        return run.run(change, Optional.of(_ -> new ChangeRun.Watch() {
            @Override
            public ChangeRun.End await() {
                progress.println("waits");
                return failure().map(error -> new ChangeRun.End(ChangeRun.Result.FAILED, error))
                        .orElse(new ChangeRun.End(ChangeRun.Result.DONE, "settled"));
            }

            @Override
            public Optional<String> failure() {
                return failures == 0 ? Optional.empty() : Optional.of("error " + failures--);
            }
        }));
    }
}
