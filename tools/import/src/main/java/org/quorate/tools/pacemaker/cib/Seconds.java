package org.quorate.tools.pacemaker.cib;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Pacemaker's durations, such as {@code 20}, {@code 500ms}, {@code 5min} and {@code PT1H}, in whole seconds. */
public final class Seconds {
    private static final Pattern WITH_UNIT = Pattern.compile("([0-9]{1,12}(?:\\.[0-9]{1,9})?)\\s*([a-z]*)");

    private Seconds() {}

    /** Rounds up, so that only zero becomes zero; empty if the text is no duration. */
    public static OptionalLong parse(String text) {
        var match = WITH_UNIT.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!match.matches()) {
            return text.isEmpty() ? OptionalLong.empty() : iso(text.strip());
        }
        double number = Double.parseDouble(match.group(1));
        return switch (match.group(2)) {
            case "us", "usec" -> rounded(number / 1e6);
            case "ms", "msec" -> rounded(number / 1e3);
            case "", "s", "sec" -> rounded(number);
            case "m", "min" -> rounded(number * 60);
            case "h", "hr" -> rounded(number * 3600);
            default -> OptionalLong.empty();
        };
    }

    private static OptionalLong iso(String text) {
        try {
            var duration = Duration.parse(text);
            return duration.isNegative() ? OptionalLong.empty()
                    : rounded(duration.toSeconds() + duration.toNanosPart() / 1e9);
        } catch (DateTimeParseException notIso) {
            return OptionalLong.empty();
        }
    }

    private static OptionalLong rounded(double seconds) {
        return OptionalLong.of((long) Math.min(Math.ceil(seconds), Integer.MAX_VALUE));
    }
}
