package org.quorate.tools.admin.history;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.tools.cli.Table;

/** One line of a daemon's log. Its level is {@code INFO}, {@code WARN} or {@code ERROR}. */
record LogEntry(long atMs, String daemon, String level, String text) {
    private static final Pattern LOGGED =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d:\\d\\d\\.\\d{3}) (\\w+) (INFO|WARN|ERROR) +(.*)");
    private static final Pattern SENT = Pattern.compile("entry (\\d{1,18}) (\\w+) (\\w+) (.*)");

    /** A line of a log file, whose time is that of this zone. Empty for debug lines and stack traces. */
    static Optional<LogEntry> ofLogged(String line, ZoneId zone) {
        var parts = LOGGED.matcher(line);
        try {
            return !parts.matches() ? Optional.empty() : Optional.of(new LogEntry(
                    LocalDateTime.parse(parts.group(1) + "T" + parts.group(2)).atZone(zone).toInstant().toEpochMilli(),
                    parts.group(3), parts.group(4), Table.printable(parts.group(5))));
        } catch (DateTimeParseException damaged) {
            return Optional.empty();
        }
    }

    /** The reverse of {@link #sent}. Empty for other lines, such as those of a login script. */
    static Optional<LogEntry> ofSent(String line) {
        return Optional.of(SENT.matcher(line)).filter(Matcher::matches).map(parts ->
                new LogEntry(Long.parseLong(parts.group(1)), parts.group(2), parts.group(3), parts.group(4)));
    }

    /** The line that goes from one node to another. */
    String sent() {
        return "entry " + atMs + " " + daemon + " " + level + " " + text;
    }
}
