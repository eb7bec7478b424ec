package org.quorate.wire.internal;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The head of an unfinished drill or patch, which is a stored attribute of the cluster. It quotes no agent.
 *
 * @param command  the words after {@code quorate}, without the command of a patch
 * @param progress for people
 * @param chunks   the number of attributes that hold its journal
 */
public record WalkNote(String command, String progress, int chunks) {
    /** The attribute's name. Those of the journal have a number behind it. */
    public static final String ATTRIBUTE = "quorate-walk";

    private static final Pattern FORM = Pattern.compile("1 ([0-9]{1,4}) ([^|]*)\\|(.*)");
    private static final int LONGEST_PART = 400;

    /** Reads format 1. */
    public static Optional<WalkNote> parse(String text) {
        return Optional.of(FORM.matcher(text)).filter(Matcher::matches)
                .map(form -> new WalkNote(form.group(2), form.group(3), Integer.parseInt(form.group(1))));
    }

    /** The attribute's value. */
    public String text() {
        return "1 " + chunks + " " + plain(command) + "|" + plain(progress);
    }

    private static String plain(String part) {
        return part.substring(0, Math.min(part.length(), LONGEST_PART)).replaceAll("[|\\v\\p{Cc}]", " ");
    }
}
