package org.quorate.tools.admin.history;

import java.io.IOException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.quorate.config.xml.Problem;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.admin.remote.NodeShell;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.JsonText;
import org.quorate.tools.service.Seconds;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command line of {@code quorate history}, which asks all nodes for their logs. */
@Command(name = "history", description = "Tell what has happened, in one timeline from the logs of all nodes.")
public final class HistoryCommand implements Callable<Integer> {
    private static final int INCOMPLETE = 3;
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final long SKEW_MS = 1000;

    @Spec
    private CommandSpec spec;

    @Option(names = "--since", paramLabel = "TIME",
            description = "Such as 30m, 2d or '2030-01-31 03:00'; 24h by default.")
    private String since = "24h";

    @Option(names = {"-v", "--verbose"}, description = "Also show what the daemons log at each start and update.")
    private boolean verbose;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** For picocli. */
    public HistoryCommand() {}

    @Override
    public Integer call() throws IOException {
        long began = System.currentTimeMillis();
        String script = "quorate probe-history " + (verbose ? "--verbose " : "")
                + sinceMs(since, began, ZoneId.systemDefault());
        var nodes = Names.ofActive(Paths.ofSystem()).nodes();
        var results = NodeShell.inParallel(nodes, node -> new NodeShell(node).run(script, "", LIMIT));
        long ended = System.currentTimeMillis();
        var entries = new TreeMap<String, List<LogEntry>>();
        var notes = new ArrayList<String>();
        for (int at = 0; at < nodes.size(); at++) {
            String node = nodes.get(at);
            var result = results.get(at);
            if (result.success()) {
                entries.put(node, result.out().lines().flatMap(line -> LogEntry.ofSent(line).stream()).toList());
                result.out().lines().flatMap(line -> note(node, line, began, ended).stream()).forEach(notes::add);
            } else {
                notes.add(node + " is left out: " + result.reason());
            }
        }
        print(Incidents.of(entries), notes);
        return entries.size() == nodes.size() ? 0 : INCOMPLETE;
    }

    private static Optional<String> note(String node, String line, long began, long ended) {
        if (line.matches(LogProbe.CLOCK + "\\d{1,18}")) {
            long clock = Long.parseLong(line.substring(LogProbe.CLOCK.length()));
            long skew = clock - Math.clamp(clock, began, ended);
            return Optional.of("the clock of " + node + " is at least " + Math.abs(skew) / 1000 + " s "
                    + (skew > 0 ? "ahead" : "behind") + ", so its events are out of order")
                    .filter(_ -> Math.abs(skew) >= SKEW_MS);
        }
        return Optional.of("only the last " + LogProbe.MOST_ENTRIES + " entries of " + node + " are shown")
                .filter(_ -> line.equals(LogProbe.CUT));
    }

    private void print(Incidents incidents, List<String> notes) {
        var out = spec.commandLine().getOut();
        if (json) {
            out.print(JsonText.of(JsonText.object("events", incidents.events().stream().map(one -> JsonText.object(
                    "atMs", one.entry().atMs(), "nodes", List.copyOf(one.nodes()), "daemon", one.entry().daemon(),
                    "level", one.entry().level(), "text", one.entry().text())).toList(), "notes", notes)));
        } else {
            out.println(incidents.events().isEmpty() ? "Nothing was logged in that time."
                    : String.join("\n", incidents.lines(ClockText.local())));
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
