package org.quorate.tools.service;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** A length of time on a command line: seconds, or a number with one of the units s, m, h and d. */
public final class Seconds {
    private static final Pattern LENGTH = Pattern.compile("([0-9]{1,9})([smhd]?)");

    private Seconds() {}

    /**
     * Reads the argument of an option.
     *
     * @throws IllegalArgumentException with a line for the user
     */
    public static Duration parse(String option, String text) {
        return of(text).orElseThrow(() -> new IllegalArgumentException("'" + option
                + "' takes a time such as 90, 30m, 12h or 7d, not '" + text + "'"));
    }

    /** Empty if the text is no length of time. */
    public static Optional<Duration> of(String text) {
        var length = LENGTH.matcher(text);
        if (!length.matches()) {
            return Optional.empty();
        }
        long number = Long.parseLong(length.group(1));
        return Optional.of(switch (length.group(2)) {
            case "m" -> Duration.ofMinutes(number);
            case "h" -> Duration.ofHours(number);
            case "d" -> Duration.ofDays(number);
            default -> Duration.ofSeconds(number);
        });
    }
}
