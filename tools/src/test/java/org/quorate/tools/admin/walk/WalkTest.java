package org.quorate.tools.admin.walk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.health.ProblemKind;
import org.quorate.system.Paths;
import org.quorate.tools.admin.walk.WalkStep.Kind;

/** The order of the steps, with a cluster that only notes them. */
class WalkTest {
    private static final WalkRequest REQUEST = new WalkRequest(WalkRequest.Mode.FENCE, List.of(), List.of(), List.of());
    private static final String ODD = "<script>; 100% é|";
    private static final List<WalkStep> PLAN = Stream.concat(Stream.of("a", "b").flatMap(node ->
                    Stream.of(Kind.DRAIN, Kind.FENCE, Kind.RESUME).map(kind -> new WalkStep(kind, node, ""))),
            Stream.of(new WalkStep(Kind.RETURN, "a", ODD))).toList();

    private final Map<String, String> stored = new HashMap<>();
    private final List<Integer> taken = new ArrayList<>();
    private int writesLeft = Integer.MAX_VALUE;
    private final Journal.Values values = new Journal.Values() {
        @Override
        public String read(String name) {
            return stored.getOrDefault(name, "");
        }

        @Override
        public void write(String name, String value) {
            if (writesLeft-- == 0) {
                throw new CancellationException();
            }
            assertThat(name + value).hasSizeLessThanOrEqualTo(1024);
            stored.compute(name, (_, _) -> value.isEmpty() ? null : value);
        }
    };

    private Journal walk(String self, int failing) throws Exception {
        var journal = Journal.read(values).orElseGet(() -> Journal.of(values, REQUEST, PLAN, 1));
        new Walk(journal, index -> {
            try {
                journal.begin(index, "", 2);
            } catch (IOException unexpected) {
                throw new UncheckedIOException(unexpected);
            }
            taken.add(index);
            return new Walk.Taken(new Journal.Ending(3, index != failing, 0, ODD.repeat(30)), List.of());
        }, self, _ -> { }).run();
        return journal;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # fails | steps that are taken
        -1      | [0, 1, 2, 3, 4, 5, 6]
        0       | [0, 2, 6]
        1       | [0, 1, 2, 6]
        2       | [0, 1, 2, 6]
        4       | [0, 1, 2, 3, 4, 5, 6]
        """)
    void afterAFailureOnlyWhatWasChangedIsRestored(int failing, String steps) throws Exception {
        assertThat(walk("c", failing).failures()).hasSize(failing < 0 ? 0 : 1);

        assertThat(taken).hasToString(steps);
        assertThat(stored).isEmpty();
    }

    @Test
    void theOwnNodeIsLeftToAnotherMember() throws Exception {
        assertThatThrownBy(() -> walk("a", -1)).isInstanceOf(Walk.Elsewhere.class);
        walk("b", -1);

        assertThat(taken).containsExactly(3, 4, 5, 0, 1, 2, 6);
    }

    @Test
    void anInterruptionAtAnyWriteLosesNoStepAndRepeatsAtMostOne() throws Exception {
        for (int writes = 0; writes < 34; writes++) {
            taken.clear();
            writesLeft = writes;
            assertThatThrownBy(() -> walk("c", -1)).isInstanceOf(CancellationException.class);

            var journal = walk("c", -1);

            assertThat(taken).isSorted().containsOnly(0, 1, 2, 3, 4, 5, 6).hasSizeLessThan(PLAN.size() + 2);
            assertThat(journal.steps()).isEqualTo(PLAN);
            assertThat(journal.ending(0).orElseThrow().detail()).isEqualTo(ODD.repeat(30));
        }
    }

    @Test
    void textStaysTextInTheReport() throws Exception {
        var report = new WalkReport(ODD, walk("c", 1), WalkReport.Result.FAILED, ODD, List.of());

        assertThat(report.html()).doesNotContain("<script").contains("&lt;script&gt;; 100% é|");
    }

    @ParameterizedTest
    @CsvSource({"SERVICES, START_FAILED, b, false", "SERVICES, START_FAILED, c, true",
            "SERVICES, REPLICA_UNFIT, b, true",
        "SERVICES, RELEASE_DIFFERS, b, true", "PATCH, RELEASE_DIFFERS, b, false", "PATCH, SERVICE_BANNED, b, false",
        "PATCH, WALK_UNFINISHED, b, false", "CRASH, SERVICE_RECOVERED, b, true", "SERVICES, NO_FAILOVER, b, true"})
    void onlyWarningsThatTheWalkCausesOrEndsAreIgnored(WalkRequest.Mode mode, ProblemKind kind, String node,
            boolean stops) {
        var journal = Journal.of(values, REQUEST, List.of(new WalkStep(Kind.MOVE, "b", "service:web")), 1);

        assertThat(new Wellness(Paths.ofSystem(), mode, journal).first(List.of(kind.ofService("service:web", node)))
                .isPresent()).isEqualTo(stops);
    }

    @Test
    void theOutageOfACrashCountsFromTheReset() {
        var watch = new OutageWatch(Map.of("web", "a", "mail", "b"));
        watch.lost("a", 1000);
        watch.changed("web", "", 9000);
        watch.changed("web", "b", 9500);

        assertThat(watch.longestMs(20_000)).isEqualTo(8500);
        assertThat(watch.arrival("mail")).isEmpty();
    }
}
