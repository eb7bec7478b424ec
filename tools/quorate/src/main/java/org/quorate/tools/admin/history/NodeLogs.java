package org.quorate.tools.admin.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.quorate.system.Paths;
import org.quorate.tools.admin.remote.NodeSteps;

/**
 * The logs of some nodes, fetched by ssh.
 *
 * @param notes    what a reader must know of them, a line each
 * @param complete whether all nodes have answered
 */
record NodeLogs(MergedLogs merged, List<String> notes, boolean complete) {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final long SKEW_MS = 1000;

    /** Fetches the entries of each node from one time on, and before that node's own end. */
    static NodeLogs fetch(long sinceMs, SequencedMap<String, Long> untilMs) {
        var nodes = List.copyOf(untilMs.keySet());
        long began = System.currentTimeMillis();
        var results = NodeSteps.inCluster(Paths.ofSystem(), LIMIT)
                .runOn(nodes, "quorate probe-history " + sinceMs, "");
        long ended = System.currentTimeMillis();
        var entries = new TreeMap<String, List<LogEntry>>();
        var notes = new ArrayList<String>();
        for (int at = 0; at < nodes.size(); at++) {
            String node = nodes.get(at);
            var result = results.get(at).getValue();
            if (result.success()) {
                entries.put(node, result.out().lines().flatMap(line -> LogEntry.ofSent(line).stream())
                        .filter(entry -> entry.atMs() < untilMs.get(node)).toList());
                result.out().lines().flatMap(line -> note(node, line, began, ended).stream()).forEach(notes::add);
            } else {
                notes.add((untilMs.get(node) == Long.MAX_VALUE ? node + " is left out: "
                        : "the logs of " + node + " from before its record of events are left out: ")
                        + result.reason());
            }
        }
        return new NodeLogs(MergedLogs.of(entries), notes, entries.size() == nodes.size());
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
}
