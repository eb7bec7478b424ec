package org.quorate.tools.ccs;

import java.util.ArrayList;
import java.util.List;
import org.quorate.protocol.ccs.Change;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Table;

/** {@code ccs_tool history}: a line for each configuration that was in force on this node. */
public final class HistoryText {
    private static final ClockText TIMES = ClockText.local();
    private static final int CHECKSUM = 12;

    private HistoryText() {}

    /** The table, with its head. */
    public static List<String> lines(List<Change> changes) {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("Version", "When", "Node", "By", "Bytes", "Checksum", "How"));
        for (var change : changes) {
            rows.add(List.of(Integer.toString(change.version()), when(change), orDash(change.node()),
                    orDash(change.by()), Integer.toString(change.sizeBytes()), checksum(change.digest()),
                    change.how()));
        }
        return Table.lines(rows);
    }

    /** Such as {@code 2026-11-22 18:03:12}. */
    static String when(Change change) {
        return change.atMillis() == 0 ? "-" : TIMES.numeric(change.atMillis() / 1000);
    }

    /** As much of a digest as a person compares. */
    static String checksum(String digest) {
        return digest.isEmpty() ? "-" : digest.substring(0, Math.min(CHECKSUM, digest.length()));
    }

    /** Who brought it into force where and when, in one phrase. */
    static String origin(Change change) {
        return change.how() + (change.by().isEmpty() ? "" : " by " + change.by())
                + (change.node().isEmpty() ? "" : " on " + change.node()) + " at " + when(change);
    }

    private static String orDash(String text) {
        return text.isEmpty() ? "-" : text;
    }
}
