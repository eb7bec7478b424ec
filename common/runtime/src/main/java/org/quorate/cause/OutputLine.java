package org.quorate.cause;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * One line of a program's output.
 *
 * @param printed all of it, with its colours
 * @param prefix  its time stamp, log level and the like
 * @param level   the log level as the program spells it; empty if it has none
 * @param message the rest, without colours
 */
record OutputLine(String printed, String prefix, String level, String message) {
    /** The level that an OCF agent gives to the reason of its failure. */
    static final String EXIT_REASON = "ocf-exit-reason";

    /** Patterns see no more of a line than this, so that their time does not depend on the program. */
    private static final int LONGEST_READ = 2000;
    private static final String CLOCK = "\\d\\d:\\d\\d:\\d\\d";
    private static final String DATE = "\\d{4}[-/]\\d\\d[-/]\\d\\d[ T_]";
    private static final String ZONE = "(?:Z|[+-]\\d\\d:?\\d\\d| UTC| GMT)?";
    private static final String STAMP = "\\[?(?:" + DATE + "|(?:[A-Z][a-z]{2} ){1,2} ?\\d\\d? )?" + CLOCK
            + "(?:[.,]\\d{1,9})?" + ZONE + "(?: \\d{4})?]?(?::| -)? +";
    private static final String LEVELS = "DEBUG|INFO|NOTICE|WARN|WARNING|ERR|ERROR|CRIT|CRITICAL|FATAL";
    /** The forms of our ocf_log, of OCF's exit reason, and of resource-agents, Python's logging and their like. */
    private static final Pattern PREFIX = Pattern.compile("(?<own><[a-z]{3,8}>) +(?:\\[[^]]{0,200}] )?"
            + "|(?<reason>" + EXIT_REASON + "):"
            + "|(?:[\\w.-]{1,60}(?:\\([^)]{0,200}\\))?\\[\\d+]:\\s+)?(?:" + STAMP + ")?"
            + "(?:\\[?(?<level>" + LEVELS + ")(?::[\\w.]{1,60}:(?! )|]:? *|: *| +))?");
    private static final Pattern COLOUR =
            Pattern.compile("\\e(?:\\[[0-?]*+[ -/]*+[@-~]?|][^\\a\\e]*+(?:\\a|\\e\\\\)?|[ -/]*+[0-~]?)");

    /** Parts that differ between two runs or bury the cause, each with its replacement. */
    private static final List<Map.Entry<Pattern, String>> CLUTTER = List.of(
            // fence-agents logs a helper's exit status before its errors.
            clutter("^[1-9]\\d{0,2}  (?=\\S)", ""),
            clutter("[\\p{Cc}\\p{Cf}\\p{Z}]+", " "),
            clutter("<[\\w.]+ object at 0x\\p{XDigit}+>[:,]? ?| at 0x\\p{XDigit}+| \\(_ssl\\.c:\\d+\\)", ""),
            clutter("HTTPS?ConnectionPool\\(host='([^']+)', port=(\\d+)\\): Max retries exceeded with url: \\S+"
                    + " \\(Caused by (?:\\w+\\()+(?:\\d+, )?['\"]?(.*?)['\"]?\\)+$", "$1 port $2: $3"),
            clutter("\\[SSL: CERTIFICATE_VERIFY_FAILED] |\\[Errno -?\\d+] | after \\d+ (?:ms|milliseconds)\\b", ""),
            clutter(DATE + CLOCK + "[.,]\\d+" + ZONE + " ?|(?<=\\w)\\[\\d+](?=:)|(?<=] )\\d+#\\d+: ", ""),
            // The arguments may hold a password that a script has given to the agent.
            clutter("^((?:Unable to run|Cannot run command) /\\S+) .*", "$1"));

    private static Map.Entry<Pattern, String> clutter(String pattern, String replacement) {
        return Map.entry(Pattern.compile(pattern), replacement);
    }

    static OutputLine of(String printed) {
        String line = withoutColours(printed);
        var found = PREFIX.matcher(line).region(0, Math.min(line.length(), LONGEST_READ));
        // The last form matches the empty text.
        var _ = found.lookingAt();
        String level = found.group("own") != null ? found.group("own")
                : found.group("reason") != null ? EXIT_REASON
                : found.group("level") != null ? found.group("level") : "";
        return new OutputLine(printed, found.group(), level, line.substring(found.end()));
    }

    static String withoutColours(String line) {
        return COLOUR.matcher(line).replaceAll("");
    }

    /** The message for patterns. It may hold secrets. */
    String readable() {
        return shortened(message, LONGEST_READ).strip();
    }

    /** The message for people. Secrets go first, because a later step could make them unrecognizable. */
    String shown(UnaryOperator<String> withoutSecrets) {
        String whole = withoutSecrets.apply(withoutColours(withoutSecrets.apply(printed)));
        String text = withoutSecrets.apply(message);
        // A secret may begin in what was taken for a prefix or a colour.
        boolean split = !whole.equals(withoutSecrets.apply(prefix) + text);
        text = shortened(split ? whole : text, LONGEST_READ).strip();
        for (var part : CLUTTER) {
            text = part.getKey().matcher(text).replaceAll(part.getValue());
        }
        return text.strip();
    }

    /** Cuts the middle out of a long text: its beginning says what has failed, and its end says why. */
    static String shortened(String text, int longest) {
        if (text.length() <= longest) {
            return text;
        }
        String gap = " ... ";
        int half = (longest - gap.length()) / 2;
        int head = half - (Character.isLowSurrogate(text.charAt(half)) ? 1 : 0);
        int tail = text.length() - half + (Character.isLowSurrogate(text.charAt(text.length() - half)) ? 1 : 0);
        return text.substring(0, head) + gap + text.substring(tail);
    }
}
