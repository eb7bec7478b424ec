package org.quorate.conga.activity;

import java.util.Comparator;
import java.util.List;
import org.quorate.conga.http.ApiException;
import org.quorate.event.EventKinds;
import org.quorate.walk.Journal;
import org.quorate.walk.Outage;
import org.quorate.walk.WalkMode;
import org.quorate.walk.WalkReport;

/**
 * A drill or patch as it stands, or as it has ended. The cluster does not store the command of a patch, so it is not
 * here.
 *
 * @param drained the node that it has drained and not resumed; empty if there is none
 * @param waiting what its present step waits for, in English; may be empty
 * @param atMs    the time of this answer, on the clock of its other times
 * @param details as in {@link Disclosure}
 */
public record Walk(Summary summary, String drained, String waiting, long atMs, List<Step> steps,
        List<ServiceOutage> outages, List<Event> events, boolean details) {
    private static final int LONGEST_SHOWN = 3;

    /**
     * A walk in a line.
     *
     * @param id      also the time at which it began
     * @param longest the services with the longest whole outages
     */
    public record Summary(long id, String mode, String command, String by, String state, long endedMs, int steps,
            int stepsEnded, List<Total> longest) {
        static Summary of(Journal journal, long nowMs, Disclosure disclosure) {
            var report = WalkReport.of(journal, nowMs);
            String state = report.result() != WalkReport.Result.UNFINISHED ? EventKinds.nameOf(report.result())
                    : journal.cleansUp() ? "cleaning-up" : "running";
            return new Summary(report.beganMs(), EventKinds.nameOf(report.mode()), report.command(),
                    disclosure.of(report.by()), state, report.endedMs(), report.steps().size(),
                    (int) report.steps().stream().filter(one -> one.endedMs() > 0).count(),
                    report.byService().values().stream().map(Total::of)
                            .sorted(Comparator.comparing(Total::down).thenComparingLong(Total::ms).reversed())
                            .limit(LONGEST_SHOWN).toList());
        }

        /** Whether it neither drains nor resets a node. */
        public boolean movesOnlyServices() {
            return mode.equals(EventKinds.nameOf(WalkMode.SERVICES));
        }
    }

    /** The whole outage of a service, and whether it lasts. */
    public record Total(String service, long ms, boolean down) {
        static Total of(List<Outage> own) {
            return new Total(own.getFirst().service(), own.stream().mapToLong(Outage::millis).sum(),
                    own.getLast().lasts());
        }
    }

    /** A step, as in {@link WalkReport.Step}. */
    public record Step(String action, String node, String subject, String state, long beganMs, long endedMs,
            long outageMs, String detail) {
        static Step of(WalkReport.Step one, Disclosure disclosure) {
            String state = one.state() != WalkReport.State.UNFINISHED ? EventKinds.nameOf(one.state())
                    : one.endedMs() == 0 ? "running" : "aborted";
            return new Step(EventKinds.nameOf(one.step().kind()), one.step().node(), one.step().subject(), state,
                    one.beganMs(), one.endedMs(), one.outageMs(), disclosure.of(one.detail()));
        }
    }

    /** Something else that has happened, in English. */
    public record Event(long atMs, String text) {}

    /** The id in a request. */
    public static long idOf(String text) {
        return Long.parseLong(ApiException.require(text, "[0-9]{1,18}", "the id of a drill or patch is a number"));
    }

    /** The walk of a journal. */
    public static Walk of(Journal journal, String waiting, long nowMs, Disclosure disclosure) {
        var report = WalkReport.of(journal, nowMs);
        return new Walk(Summary.of(journal, nowMs, disclosure), report.drained(), disclosure.of(waiting), nowMs,
                report.steps().stream().map(one -> Step.of(one, disclosure)).toList(),
                report.outages().stream().map(one -> new ServiceOutage(one.service(), one.from(), one.to(),
                        one.beganMs(), one.lasts() ? 0 : one.endedMs())).toList(),
                report.events().stream().filter(_ -> disclosure.details())
                        .map(one -> new Event(one.atMs(), disclosure.of(one.text()))).toList(), disclosure.details());
    }
}
