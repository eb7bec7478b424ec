package org.quorate.systemtest.kit;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The output that a page shows for a command. It must be all of the real output, line by line, unless three dots mark
 * an omission: of lines if they stand alone, and otherwise of words. Times, spacing and reports of a wait may differ.
 */
record ShownOutput(List<String> lines) {
    static final String OMISSION = "...";
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d|\\d\\d:\\d\\d(:\\d\\d(\\.\\d+)?)?"
            + "|\\b\\d+(\\.\\d+)? (ms|s|min|h)\\b");
    /** An init script puts this between its announcement and its verdict. */
    private static final Pattern SLOW_UNIT = Pattern.compile(" waiting for systemd to .*\n(Waiting for: .*\n)*");

    boolean matches(String output) {
        var printed = SLOW_UNIT.matcher(output).replaceAll("").lines();
        return Pattern.matches(comparable(lines.stream()).map(ShownOutput::pattern).collect(Collectors.joining()),
                comparable(printed).map(line -> " " + line + "\n").collect(Collectors.joining()));
    }

    private static String pattern(String line) {
        return line.equals(OMISSION) ? "(?s:.*\n)?" : Stream.of(line.split(" "))
                .map(word -> word.equals(OMISSION) ? "(?: .*)?" : " " + Pattern.quote(word))
                .collect(Collectors.joining("", "", "\n"));
    }

    private static Stream<String> comparable(Stream<String> lines) {
        return lines.filter(line -> !line.isBlank() && !line.matches("(.*: still waiting|Waiting for): .*"))
                .map(line -> TIME.matcher(line.strip().replaceAll("\\s+", " ")).replaceAll("TIME"));
    }
}
