package org.quorate.config.xml;

import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One finding in cluster.conf, printed as one line with all that a person needs to mend it.
 *
 * @param at       the {@code <} of the start tag concerned; for a duplicate, of the later one
 * @param severity whether the file can be used all the same
 * @param what     what is wrong: element, attribute, value
 * @param remedy   what to do about it; empty where {@code what} says it already
 * @param code     the rule, in the words of the validator's list; for programs
 */
public record Problem(Location at, Severity severity, String what, String remedy, String code) {
    /** Longer values are cut when they are quoted. */
    private static final int LONGEST_QUOTE = 60;
    /** The warnings about files that do what their authors mean. */
    private static final Set<String> ADVICE = Set.of("legacy", "deprecated", "internal", "many-nodes", "many-services",
            "votes-zero", "two-node-expected-missing", "fencedevice-name", "qdisk-absent", "qdisk-no-heuristic",
            "ocf-pacemaker", "ocf-roles", "ocf-unique", "ssh-resource");

    /** Whether a file with such a finding can be used. */
    public enum Severity {
        /** The file is refused. */
        ERROR,
        /** The file is accepted; a part of it does not do what its author may believe. */
        WARNING,
        /** For the curious; the file counts as clean. */
        NOTICE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Whether a file with this finding is refused. */
    public boolean isError() {
        return severity == Severity.ERROR;
    }

    /** Whether it is a warning that the author has probably meant something else. */
    public boolean isMistake() {
        return severity == Severity.WARNING && !ADVICE.contains(code);
    }

    /** {@code cluster.conf:41:7: error: what; remedy [code]}, always one line whatever stood in the file. */
    public String line(String file) {
        String advice = remedy.isEmpty() ? "" : "; " + remedy;
        return file + ":" + at + ": " + severity + ": " + printable(what + advice) + " [" + code + "]";
    }

    @Override
    public String toString() {
        return line("cluster.conf");
    }

    /** A value as it may stand in a message: in quotes and cut when it is long. */
    public static String quoted(String value) {
        return '"' + cut(value) + '"';
    }

    /** The same without quotes. */
    public static String cut(String value) {
        if (value.length() <= LONGEST_QUOTE) {
            return value;
        }
        int end = Character.isHighSurrogate(value.charAt(LONGEST_QUOTE - 1)) ? LONGEST_QUOTE - 1 : LONGEST_QUOTE;
        return value.substring(0, end) + "...";
    }

    /** Without line ends and other control characters, which XML may smuggle in, and with invisible ones spelt out. */
    private static String printable(String text) {
        var shown = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isISOControl(c) || c == '\u2028' || c == '\u2029') {
                shown.append('?');
            } else if (isInvisible(c)) {
                shown.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                shown.append(c);
            }
        }
        return shown.toString();
    }

    /** Whether a character shows as nothing, or as a space that it is not. */
    static boolean isInvisible(char c) {
        return c > '~' && (Character.isSpaceChar(c) || Character.getType(c) == Character.FORMAT);
    }

    /** The problems of a changed file that it did not have before, even on another line. */
    public static List<Problem> added(List<Problem> before, List<Problem> after) {
        var old = before.stream().map(Problem::identity).collect(Collectors.toSet());
        return after.stream().filter(problem -> !old.contains(problem.identity())).toList();
    }

    private String identity() {
        return code + " " + what.replaceAll("line [0-9]+", "line");
    }
}
