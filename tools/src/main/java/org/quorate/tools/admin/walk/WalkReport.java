package org.quorate.tools.admin.walk;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.JsonText;
import org.quorate.tools.cli.Table;

/** The report of a walk as text, as JSON, and as one HTML file that loads nothing and runs nothing. */
record WalkReport(String cluster, Journal journal, Result result, String message, List<String> notes) {
    private static final List<String> HEAD = List.of("Step", "Action", "Result", "Outage", "Detail");
    private static final String PAGE = """
            <!DOCTYPE html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <title>%1$s</title>
            <style>
            body { font: 15px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem; }
            table { border-collapse: collapse; width: 100%%; }
            th, td { border-bottom: 1px solid #ccc; padding: .3rem .6rem; text-align: left; vertical-align: top; }
            .failed { color: #a01010; font-weight: 600; }
            </style>
            <h1>%1$s</h1>
            <p class="%2$s">%3$s</p>
            <h2>Steps</h2>
            %4$s
            <h2>Timeline</h2>
            %5$s
            </html>
            """;

    /** How a command has ended. */
    enum Result {
        PASSED(0),
        PLANNED(0),
        ABORTED(0),
        FAILED(1),
        REFUSED(4),
        UNFINISHED(5);

        private final int exitStatus;

        Result(int exitStatus) {
            this.exitStatus = exitStatus;
        }

        int exitStatus() {
            return exitStatus;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private Stream<Integer> indexes() {
        return IntStream.range(0, journal.steps().size()).boxed();
    }

    private String resultOf(int index) {
        return journal.ending(index).map(end -> end.passed() ? "passed" : "failed")
                .orElse(journal.beginning(index).isPresent() ? "unfinished" : "not taken");
    }

    private List<List<String>> steps() {
        return Stream.concat(Stream.of(HEAD), indexes().map(index -> List.of(Integer.toString(index + 1),
                journal.steps().get(index).words(), resultOf(index),
                journal.ending(index).map(end -> outage(end.outageMs())).orElse(""),
                journal.ending(index).map(Journal.Ending::detail).orElse("")))).toList();
    }

    private static String outage(long ms) {
        return ms < 0 ? "unknown" : ms == 0 ? "none" : String.format(Locale.ROOT, "%.1f s", Math.ceil(ms / 100.0) / 10);
    }

    private List<Journal.Event> events() {
        var beginnings = indexes().flatMap(index -> journal.beginning(index).stream()
                .map(one -> new Journal.Event(one.atMs(), "step " + (index + 1) + " begins")));
        var endings = indexes().flatMap(index -> journal.ending(index).stream()
                .map(one -> new Journal.Event(one.atMs(), "step " + (index + 1) + " has " + resultOf(index))));
        return Stream.of(beginnings, journal.events().stream(), endings).flatMap(some -> some)
                .sorted(Comparator.comparingLong(Journal.Event::atMs)).toList();
    }

    private List<List<String>> timeline() {
        var clock = ClockText.local();
        return Stream.concat(Stream.of(List.of("Time", "Event")),
                events().stream().map(one -> List.of(clock.numeric(one.atMs() / 1000), one.text()))).toList();
    }

    String text() {
        return "\n" + String.join("\n", Table.lines(timeline())) + "\n\n" + String.join("\n", Table.lines(steps()))
                + "\n";
    }

    String json() {
        return JsonText.of(JsonText.object("result", result.word(), "message", message, "cluster", cluster,
                "command", journal.command(), "notes", notes, "steps", indexes().map(this::json).toList(),
                "timeline", events().stream()
                .map(one -> JsonText.object("atMs", one.atMs(), "text", one.text())).toList()));
    }

    private Map<String, Object> json(int index) {
        var step = journal.steps().get(index);
        var end = journal.ending(index);
        return JsonText.object("action", step.kind().name().toLowerCase(Locale.ROOT), "node", step.node(),
                "subject", step.subject(), "result", resultOf(index),
                "outageMs", end.map(Journal.Ending::outageMs).orElse(-1L),
                "detail", end.map(Journal.Ending::detail).orElse(""));
    }

    String html() {
        return PAGE.formatted(escaped(cluster + ": quorate " + journal.command()), result.word(), escaped(message),
                table(steps()), table(timeline()));
    }

    private static String table(List<List<String>> rows) {
        return IntStream.range(0, rows.size()).mapToObj(at -> (rows.get(at).contains("failed") ? "<tr class=\"failed\">"
                        : "<tr>") + rows.get(at).stream().map(cell -> (at == 0 ? "<th>" : "<td>") + escaped(cell))
                        .collect(Collectors.joining()))
                .collect(Collectors.joining("\n", "<table>\n", "\n</table>"));
    }

    private static String escaped(String text) {
        return Table.printable(text).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
