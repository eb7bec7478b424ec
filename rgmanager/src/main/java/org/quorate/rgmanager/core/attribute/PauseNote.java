package org.quorate.rgmanager.core.attribute;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The reason and the end of a pause. It is stored as an order of its own beside the pause, in the form
 * {@code 1 UNTIL REASON}, where 1 is the number of the format.
 *
 * @param until in seconds since 1970; 0 for no end
 */
public record PauseNote(long until, String reason) {
    private static final Pattern FORM = Pattern.compile("1 (\\d{1,18}) (.*)", Pattern.DOTALL);

    /** Empty for another format. */
    public static Optional<PauseNote> parse(String value) {
        return Optional.of(FORM.matcher(value)).filter(parts -> parts.matches())
                .map(parts -> new PauseNote(Long.parseLong(parts.group(1)), parts.group(2)));
    }

    /** The value of its order. */
    public String text() {
        return "1 " + until + " " + reason;
    }
}
