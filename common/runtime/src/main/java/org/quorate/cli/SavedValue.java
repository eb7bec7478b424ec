package org.quorate.cli;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A value as people write it on a line of a file: among spaces, in quotes, or before a comment.
 *
 * @param doubt how the line was read, if its author may have meant something else
 */
public record SavedValue(String text, Optional<Doubt> doubt) {
    /** White space, also the kinds that come with text from a web page. */
    public static final String BLANK = "[\\s\\p{Zs}\\p{Cf}]";

    private static final Pattern QUOTED =
            Pattern.compile("(?:\"(.*?)\"|'(.*?)'|[“‘](.*?)[”’])(" + BLANK + "+#.*)?");
    private static final Pattern COMMENT = Pattern.compile(BLANK + "#(" + BLANK + "|$)");
    private static final Pattern HASH = Pattern.compile(BLANK + "#");

    /** A reading that may be wrong. */
    public enum Doubt {
        /** Spaces were dropped. */
        SPACES("the spaces around the value are ignored; if they belong to it, put it in double quotes"),
        /** Quotes other than plain double ones were dropped. */
        QUOTES("the quotes around the value are ignored; if they belong to it, put double quotes around them"),
        /** A comment was dropped. */
        COMMENT("the text from ' #' on is ignored as a comment; if it belongs to the value, put that in quotes"),
        /** A {@code #} without a space after it was kept. */
        HASH("the text from ' #' on is part of the value; put a space after the # of a comment, or quote the value"),
        /** An opening quote was kept. */
        UNCLOSED("the quote at the start is part of the value, because the value does not end with one");

        private final String words;

        Doubt(String words) {
            this.words = words;
        }

        /** What was done, and how to get the other reading. It never quotes the value. */
        public String words() {
            return words;
        }
    }

    /** Reads a line, or the part of it after the equals sign. */
    public static SavedValue of(String written) {
        String text = trimmed(written);
        var quoted = QUOTED.matcher(text);
        if (quoted.matches()) {
            int kind = quoted.group(1) != null ? 1 : quoted.group(2) != null ? 2 : 3;
            boolean mayEndLater = quoted.group(4) != null && text.endsWith(text.substring(0, 1));
            return new SavedValue(forAgents(quoted.group(kind)), mayEndLater ? Optional.of(Doubt.COMMENT)
                    : Optional.of(Doubt.QUOTES).filter(_ -> kind != 1));
        }
        var comment = COMMENT.matcher(written);
        if (comment.find()) {
            return new SavedValue(trimmed(written.substring(0, comment.start())), Optional.of(Doubt.COMMENT));
        }
        return new SavedValue(text, HASH.matcher(text).find() ? Optional.of(Doubt.HASH)
                : text.matches("[\"'“‘].*") ? Optional.of(Doubt.UNCLOSED)
                : Optional.of(Doubt.SPACES).filter(_ -> !text.equals(written)));
    }

    /** A text without white space at its ends. */
    public static String trimmed(String text) {
        return text.replaceAll("^" + BLANK + "++|(?<!" + BLANK + ")" + BLANK + "++$", "");
    }

    /** The library of fence-agents drops the spaces at the end of a value, and then one pair of double quotes. */
    private static String forAgents(String value) {
        return value.matches(".*\\s|\".*\"") ? '"' + value + '"' : value;
    }

    /** Without the text, which may be a password. */
    @Override
    public String toString() {
        return "a value with " + doubt;
    }
}
