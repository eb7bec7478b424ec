package org.quorate.tools.admin.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Table;

/** The entries of all nodes in the order of their times. What several have logged at once about all stands once. */
record MergedLogs(List<Event> events) {
    private static final long SAME_MS = 2000;
    /** The rgmanagers log a common change when the group delivers it. */
    private static final long DELIVERY_MS = 400;
    private static final long PAUSE_MS = 60_000;

    /** An entry, and the nodes that have logged it. */
    record Event(LogEntry entry, SortedSet<String> nodes) {}

    static MergedLogs of(Map<String, List<LogEntry>> byNode) {
        var all = new ArrayList<Map.Entry<String, LogEntry>>();
        new TreeMap<>(byNode).forEach((node, entries) -> entries.forEach(entry -> all.add(Map.entry(node, entry))));
        all.sort(Comparator.comparingLong(one -> one.getValue().atMs()));
        var events = new ArrayList<Event>();
        var latest = new HashMap<List<String>, Event>();
        var lastCommonMs = new HashMap<String, Long>();
        for (var one : all) {
            var entry = one.getValue();
            var key = List.of(entry.daemon(), entry.text());
            var same = latest.get(key);
            boolean ofServices = entry.daemon().equals("rgmanager");
            // Two starts of a service in one line would look like two owners. All nodes log the stop between them.
            if (same == null || entry.atMs() - same.entry().atMs() > (ofServices ? DELIVERY_MS : SAME_MS)
                    || (ofServices && lastCommonMs.getOrDefault(one.getKey(), 0L) > same.entry().atMs())
                    || !same.nodes().add(one.getKey())) {
                events.add(new Event(entry, new TreeSet<>(List.of(one.getKey()))));
                latest.put(key, events.getLast());
            } else if (ofServices) {
                same.nodes().forEach(node -> lastCommonMs.merge(node, same.entry().atMs(), Math::max));
            }
        }
        return new MergedLogs(events);
    }

    /** A quiet minute ends a paragraph. Each has its time as a heading, and its lines count the seconds from then. */
    List<String> lines(ClockText times) {
        var lines = new ArrayList<String>();
        var rows = new ArrayList<List<String>>();
        long began = 0;
        long last = 0;
        for (var event : events) {
            var entry = event.entry();
            if (rows.isEmpty() || entry.atMs() - last > PAUSE_MS) {
                lines.addAll(Table.lines(rows));
                lines.addAll(lines.isEmpty() ? List.of() : List.of(""));
                lines.add(times.numeric(entry.atMs() / 1000));
                rows.clear();
                began = entry.atMs();
            }
            last = entry.atMs();
            rows.add(List.of(String.format(Locale.ROOT, "%7.1f s", (last - began) / 1000.0),
                    event.nodes().size() > 2 ? event.nodes().size() + " nodes" : String.join(",", event.nodes()),
                    entry.daemon(), (entry.level().equals("INFO") ? "" : entry.level() + ": ") + entry.text()));
        }
        lines.addAll(Table.lines(rows));
        return lines;
    }
}
