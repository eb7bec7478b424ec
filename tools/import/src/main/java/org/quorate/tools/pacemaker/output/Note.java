package org.quorate.tools.pacemaker.output;

import java.util.regex.Pattern;

/**
 * A difference between the imported cluster and the result.
 *
 * @param text what differs and what to do; never the value of a parameter, which may be a password
 */
public record Note(Kind kind, Origin origin, String text) {
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}\\uFFFE\\uFFFF]");

    /** How much is lost. */
    public enum Kind {
        /** Converted, but it behaves differently. */
        APPROXIMATED("approximated"),
        /** A preference or setting that is not converted. */
        IGNORED("ignored"),
        /** A resource or mandatory constraint that is not converted. The import is incomplete. */
        LEFT_OUT("left out");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    /** As it is printed: one line, whatever the id contains. */
    public String line() {
        return printable(kind.words + ": " + origin.id() + ": " + text);
    }

    /** Replaces line ends, terminal escapes and other invisible characters. */
    public static String printable(String text) {
        return text.chars().allMatch(c -> c >= ' ' && c <= '~') ? text : INVISIBLE.matcher(text).replaceAll("?");
    }
}
