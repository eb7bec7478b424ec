package org.quorate.tools.admin.walk;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.tools.cli.Table;
import org.quorate.walk.WalkReport;

/** The report of a walk as one HTML file that loads nothing and runs nothing. */
record ReportPage(WalkReport report) {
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
            .chart { display: grid; grid-template-columns: auto 1fr; gap: .3rem .6rem; margin-bottom: 1rem;
                print-color-adjust: exact; }
            .chart div { position: relative; background: #eee; }
            .chart div span { position: absolute; top: 0; bottom: 0; min-width: 2px; }
            .key { display: inline-block; width: .8em; height: .8em; margin-left: 1em; print-color-adjust: exact; }
            </style>
            <h1>%1$s</h1>
            <p class="%2$s">%3$s</p>
            <h2>Outages</h2>
            %4$s
            <h2>Timeline</h2>
            %5$s
            %6$s
            <h2>Steps</h2>
            %7$s
            </html>
            """;

    String html(String cluster, Conclusion end) {
        var text = new ReportText(report);
        return PAGE.formatted(escaped(cluster + ": quorate " + report.command()), ReportText.word(end.result()),
                escaped(end.message()),
                report.outages().isEmpty() ? "<p>" + ReportText.NO_OUTAGE + "</p>" : table(text.outages()),
                chart(new Chart(report)), table(text.timeline()), table(text.steps()));
    }

    private static String chart(Chart chart) {
        return "<p>" + escaped(chart.span()) + chart.paints().stream().map(paint -> "<span class=\"key\" style=\""
                        + "background:" + paint.colour() + "\"></span> " + paint.words()).collect(Collectors.joining())
                + "</p>\n" + chart.rows().entrySet().stream().map(row -> "<b>" + escaped(row.getKey()) + "</b><div>"
                        + row.getValue().stream().map(ReportPage::bar).collect(Collectors.joining()) + "</div>")
                .collect(Collectors.joining("\n", "<div class=\"chart\">\n", "\n</div>"));
    }

    private static String bar(Chart.Bar bar) {
        return String.format(Locale.ROOT, "<span title=\"%s\" style=\"left:%.2f%%;width:%.2f%%;background:%s\"></span>",
                escaped(bar.words()), 100 * bar.from(), 100 * (bar.to() - bar.from()), bar.paint().colour());
    }

    private static String table(List<List<String>> rows) {
        return IntStream.range(0, rows.size()).mapToObj(at -> (rows.get(at).contains("failed") ? "<tr class=\"failed\">"
                        : "<tr>") + rows.get(at).stream().map(cell -> (at == 0 ? "<th>" : "<td>") + escaped(cell))
                        .collect(Collectors.joining()))
                .collect(Collectors.joining("\n", "<table>\n", "\n</table>"));
    }

    private static String escaped(String text) {
        return Table.printable(text).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
