package org.quorate.tools.admin.walk;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.JsonText;
import org.quorate.tools.cli.Table;
import org.quorate.walk.Journal;
import org.quorate.walk.Outage;
import org.quorate.walk.WalkReport;

/** The report of a walk as text and as JSON. */
record ReportText(WalkReport report) {
    static final String NO_OUTAGE = "No service was interrupted.";

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static String seconds(long ms) {
        return ms < 0 ? "unknown" : ms == 0 ? "none" : String.format(Locale.ROOT, "%.1f s", Math.ceil(ms / 100.0) / 10);
    }

    static long total(List<Outage> outages) {
        return outages.stream().mapToLong(Outage::millis).sum();
    }

    private static long longest(List<Outage> outages) {
        return outages.stream().mapToLong(Outage::millis).max().orElse(0);
    }

    /** The table of the services, with its head. */
    List<List<String>> outages() {
        return Stream.concat(Stream.of(List.of("Service", "Whole outage", "Interruptions", "Longest", "At the end")),
                report.byService().entrySet().stream().map(one -> List.of(Names.shortName(one.getKey()),
                        seconds(total(one.getValue())),
                        Long.toString(one.getValue().stream().filter(outage -> outage.millis() > 0).count()),
                        seconds(longest(one.getValue())), one.getValue().getLast().lasts() ? "still down"
                                : "runs on " + one.getValue().getLast().to()))).toList();
    }

    /** The table of the steps, with its head. */
    List<List<String>> steps() {
        return Stream.concat(Stream.of(List.of("Step", "Action", "Result", "Outage", "Detail")),
                IntStream.range(0, report.steps().size()).mapToObj(index -> {
                    var one = report.steps().get(index);
                    return List.of(Integer.toString(index + 1), one.step().words(), word(one.state()),
                            one.endedMs() == 0 || one.beganMs() == 0 ? "" : seconds(one.outageMs()), one.detail());
                })).toList();
    }

    private List<Journal.Event> events() {
        var all = new ArrayList<>(report.events());
        for (int index = 0; index < report.steps().size(); index++) {
            var one = report.steps().get(index);
            if (one.beganMs() > 0) {
                all.add(new Journal.Event(one.beganMs(), "step " + (index + 1) + " begins: " + one.step().words()));
            }
            if (one.endedMs() > 0 && one.state() != WalkReport.State.SKIPPED) {
                all.add(new Journal.Event(one.endedMs(), "step " + (index + 1)
                        + (one.state() == WalkReport.State.UNFINISHED ? " is aborted" : " has " + word(one.state()))));
            }
        }
        for (var one : report.outages()) {
            String name = Names.shortName(one.service());
            if (one.lasts() || one.millis() > 0) {
                all.add(new Journal.Event(one.beganMs(), name + " stops on " + one.from()));
            }
            if (!one.lasts()) {
                all.add(new Journal.Event(one.endedMs(), name + " runs on " + one.to()));
            }
        }
        all.sort(Comparator.comparingLong(Journal.Event::atMs));
        return all;
    }

    /** The table of the events, with its head. */
    List<List<String>> timeline() {
        var clock = ClockText.local();
        return Stream.concat(Stream.of(List.of("Time", "Event")),
                events().stream().map(one -> List.of(clock.numeric(one.atMs() / 1000), one.text()))).toList();
    }

    /** A terminal has shown the steps already. */
    String text() {
        return "\n" + (report.outages().isEmpty() ? NO_OUTAGE : String.join("\n", Table.lines(outages()))) + "\n";
    }

    String json(String cluster, Conclusion end, List<String> notes) {
        return JsonText.of(JsonText.object("result", word(end.result()), "message", end.message(), "cluster", cluster,
                "id", report.beganMs(), "command", report.command(), "notes", notes,
                "outages", report.byService().entrySet().stream().map(one -> JsonText.object("service", one.getKey(),
                        "totalMs", total(one.getValue()), "longestMs", longest(one.getValue()),
                        "down", one.getValue().getLast().lasts())).toList(),
                "drained", report.drained(), "steps", report.steps().stream().map(ReportText::json).toList(),
                "timeline", events().stream().map(one -> JsonText.object("atMs", one.atMs(), "text", one.text()))
                        .toList()));
    }

    private static Map<String, Object> json(WalkReport.Step one) {
        return JsonText.object("action", word(one.step().kind()), "node", one.step().node(),
                "subject", one.step().subject(), "result", word(one.state()), "outageMs", one.outageMs(),
                "detail", one.detail());
    }
}
