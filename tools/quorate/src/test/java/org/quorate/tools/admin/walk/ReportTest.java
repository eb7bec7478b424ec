package org.quorate.tools.admin.walk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.walk.Journal;
import org.quorate.walk.Journal.Outcome;
import org.quorate.walk.Outage;
import org.quorate.walk.WalkMode;
import org.quorate.walk.WalkReport;
import org.quorate.walk.WalkStep;
import org.quorate.walk.WalkStep.Kind;

/** The outages of a walk, and the forms of its report. */
class ReportTest {
    private static final String WEB = "service:web";

    private final Journal journal = Journal.of("node patch", "", List.of(new WalkStep(Kind.DRAIN, "a"),
            new WalkStep(Kind.RESUME, "a")), 0);
    private final OutageWatch watch = new OutageWatch(journal);

    @Test
    void anOutageThatCrossesTheEndOfAStepCountsWhole() {
        watch.changed(WEB, "a", 0);
        journal.begin(0, "", 1000);
        watch.changed(WEB, "", 2000);
        journal.end(0, Outcome.FAILED, "no start", 2300);
        journal.begin(1, "", 30_000);
        journal.end(1, Outcome.PASSED, "", 30_500);
        watch.changed(WEB, "a", 31_000);
        journal.close(60_000);

        var report = WalkReport.of(Journal.parse("node patch", journal.text()), 99_000);

        assertThat(report.steps()).map(WalkReport.Step::outageMs).containsExactly(29_000L, 29_000L);
        assertThat(new ReportText(report).text().strip())
                .matches("Service .*\nweb +29.0 s +1 +29.0 s +runs on a");
        assertThat(new ReportText(report).timeline()).map(List::getLast)
                .containsSubsequence("step 1 begins: drain a", "web stops on a", "web runs on a");
    }

    @Test
    void aPatchThatHasPassedNamesTheNodesOnWhichNoServiceWasTried() {
        var patch = patchOf("a", "b", "c");
        patch.end(0, Outcome.PASSED, "", 1000);
        patch.amend(new Outage(WEB, "b", "a", 2000, 2500));
        patch.end(1, Outcome.PASSED, "", 3000);
        patch.amend(new Outage(WEB, "a", "c", 4000, 4500));
        patch.end(2, Outcome.PASSED, "", 5000);

        assertThat(Conclusion.untried(patch).orElseThrow()).startsWith("No service has been tried on b, c ");
    }

    @Test
    void aPatchThatHasFailedSaysHowFarItHasCome() {
        var patch = patchOf("a", "b", "c");
        patch.end(0, Outcome.PASSED, "", 1000);
        patch.end(1, Outcome.FAILED, "is it on?", 2000);

        assertThat(Conclusion.of(patch).message()).endsWith("is it on? Patched: a; not patched: b, c");
    }

    private static Journal patchOf(String... nodes) {
        return Journal.of("node patch", "", Stream.of(nodes).map(node -> new WalkStep(Kind.RUN, node)).toList(), 0);
    }

    @Test
    void aServiceThatHasNotComeBackIsSaidToBeDown() {
        watch.changed(WEB, "a", 0);
        watch.changed(WEB, "", 2000);
        journal.close(5000);

        assertThat(new ReportText(WalkReport.of(journal, 99_000)).text()).containsPattern("web +3.0 s .* still down");
    }

    @Test
    void theRecordOfEventsCorrectsAndCompletesTheOutages() {
        watch.changed(WEB, "a", 0);
        watch.changed(WEB, "", 9000);
        watch.changed(WEB, "b", 9500);
        watch.changed(WEB, "", 30_000);
        var lost = new Outage(WEB, "a", "b", 1000, 9510);
        var unwatched = new Outage(WEB, "b", "b", 15_000, 16_000);
        var recorded = List.of(lost, unwatched, new Outage(WEB, "b", "", 25_000, 0));

        new RecordedOutages(journal).take(recorded);
        String once = journal.text();
        new RecordedOutages(journal).take(recorded);

        assertThat(journal.text()).isEqualTo(once);
        assertThat(Journal.parse("drill", once).outages(40_000))
                .containsExactly(lost, unwatched, new Outage(WEB, "b", "", 25_000, 40_000));
    }

    @Test
    void aStartWhoseCauseOnlyAnAbsentNodeKnowsEndsAnOutage() {
        journal.begin(0, "", 1000);
        var move = new Outage(WEB, "a", "b", 1000, 1500);
        var recorded = new Outage("service:mail", "b", "a", 50_000, 60_400);
        journal.amend(move);
        journal.end(0, Outcome.PASSED, "", 3000);
        var next = new OutageWatch(journal);
        journal.amend(recorded);

        next.lacksRecordOf("b", List.of(WEB, "service:mail", "service:steady"));
        next.changed("service:steady", "a", 0);
        next.changed("service:mail", "a", 60_000);
        next.changed(WEB, "", 60_000);
        next.changed(WEB, "a", 61_000);
        next.changed(WEB, "a", 70_000);

        assertThat(journal.outages(99_000)).containsExactly(move, new Outage(WEB, "b", "a", 3000, 61_000), recorded);
    }

    @Test
    void textStaysTextInThePage() throws Exception {
        var cluster = new ModelCluster();
        cluster.failing = "try services on a";
        cluster.order(WalkMode.PATCH);
        var ended = cluster.drive("d", false);

        assertThat(new ReportPage(WalkReport.of(ended, 0)).html("\"><script>", Conclusion.of(ended)))
                .doesNotContain("<script").contains("&lt;script&gt;; 100% é|", "class=\"chart\"", "(UTC");
    }
}
