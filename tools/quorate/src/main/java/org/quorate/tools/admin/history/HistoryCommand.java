package org.quorate.tools.admin.history;

import java.io.IOException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.xml.Problem;
import org.quorate.event.EventText;
import org.quorate.event.incident.History;
import org.quorate.event.read.HistoryReader;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.service.Seconds;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command line of {@code quorate history}, which reads the logs for the times that have no record. */
@Command(name = "history", description = "Tell what has happened in the cluster, incident by incident.")
public final class HistoryCommand implements Callable<Integer> {
    private static final int INCOMPLETE = 3;
    private static final long SKEW_MS = 1000;

    @Spec
    private CommandSpec spec;

    @Option(names = "--since", paramLabel = "TIME",
            description = "Such as 30m, 2d or '2030-01-31 03:00'; 24h by default.")
    private String since = "24h";

    @Option(names = {"--logs", "-v", "--verbose"}, description = "Show the logs of all nodes instead, merged by ssh.")
    private boolean onlyLogs;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** For picocli. */
    public HistoryCommand() {}

    @Override
    public Integer call() throws IOException {
        var paths = Paths.ofSystem();
        long sinceMs = sinceMs(since, System.currentTimeMillis(), ZoneId.systemDefault());
        var notes = new ArrayList<String>();
        var recorded = onlyLogs ? Optional.<History>empty() : recorded(paths, sinceMs, notes);
        var history = recorded.orElse(History.NONE);
        var logsUntil = new LinkedHashMap<String, Long>();
        if (recorded.isEmpty()) {
            Names.ofActive(paths).nodes().forEach(node -> logsUntil.put(node, Long.MAX_VALUE));
        }
        boolean beforeRecord = !history.sources().isEmpty()
                && LogProbe.hasEntries(paths, sinceMs, history.sources().getFirst().fromMillis());
        boolean complete = true;
        for (var source : history.sources()) {
            if (!source.problem().isEmpty()) {
                notes.add(source.node() + " is left out" + (source.fromMillis() == 0 ? ": " : " in part: ")
                        + source.problem());
                complete = false;
            } else if (beforeRecord && source.fromMillis() > sinceMs) {
                logsUntil.put(source.node(), source.fromMillis());
            }
            if (Math.abs(source.aheadMillis()) >= SKEW_MS) {
                notes.add("the clock of " + source.node() + " is " + EventText.time(Math.abs(source.aheadMillis()))
                        + (source.aheadMillis() > 0 ? " ahead" : " behind") + "; its events have this node's time");
            }
        }
        var logs = NodeLogs.fetch(sinceMs, logsUntil);
        notes.addAll(logs.notes());
        print(history, logs.merged(), notes);
        return complete && logs.complete() ? 0 : INCOMPLETE;
    }

    private static Optional<History> recorded(Paths paths, long sinceMs, List<String> notes) {
        try {
            return Optional.of(new HistoryReader(paths, "quorate").since(sinceMs));
        } catch (IOException unanswered) {
            notes.add("this node's ccsd gives no record of events, so the logs are shown");
            return Optional.empty();
        }
    }

    private void print(History history, MergedLogs logs, List<String> notes) {
        var out = spec.commandLine().getOut();
        if (json) {
            out.print(new HistoryJson(history, logs, notes).document());
        } else {
            String text = Stream.of(logs.lines(ClockText.local()), new HistoryText(history, ClockText.local()).lines())
                    .filter(lines -> !lines.isEmpty()).map(lines -> String.join("\n", lines))
                    .collect(Collectors.joining("\n\n"));
            out.println(text.isEmpty() ? "Nothing was logged in that time." : text);
        }
        out.flush();
        notes.forEach(note -> spec.commandLine().getErr().println("quorate history: " + note));
    }

    /** A length of time before now, a date, or a date with a time of day. */
    static long sinceMs(String text, long nowMs, ZoneId zone) throws WrongInput {
        String given = text.strip();
        try {
            if (!given.contains("-")) {
                return Math.max(0, nowMs - Seconds.parse("--since", given).toMillis());
            }
            String moment = given.replaceFirst(" +", "T");
            return Math.max(0, LocalDateTime.parse(moment.contains("T") ? moment : moment + "T00:00").atZone(zone)
                    .toInstant().toEpochMilli());
        } catch (IllegalArgumentException | DateTimeParseException wrong) {
            throw new WrongInput("--since takes a time such as 30m, 2d, 2030-01-31 or '2030-01-31 03:00', not "
                    + Problem.quoted(text));
        }
    }
}
