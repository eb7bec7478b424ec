package org.quorate.config.xml;

import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.config.xml.Markup.Place;

/**
 * Common typing mistakes. If one makes the file malformed, the parser often notices it later than it stands, gives no
 * remedy, and quotes what may be a password.
 */
final class Slips {
    private static final Pattern ENTITY = Pattern.compile("&(amp|lt|gt|quot|apos|#[0-9]+|#x\\p{XDigit}+);");
    private static final String CURLY = "\u201C\u201D\u2018\u2019";
    private static final char FIRST_WIDE = '\uFF01';
    private static final char LAST_WIDE = '\uFF5E';
    private static final int WIDE_SHIFT = FIRST_WIDE - '!';

    private final String text;
    /** The first typographic quote in the current value; -1 if there is none. */
    private int curlyInValue = -1;

    private Slips(String text) {
        this.text = text;
    }

    /** The first slip in a malformed text. */
    static Optional<XmlFault> first(String text) {
        var slips = new Slips(text);
        for (var markup = new Markup(text); markup.next();) {
            var found = slips.at(markup.offset(), markup.place());
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** What is suspicious about a well-formed value. It does not quote the value, which may be a password. */
    static Optional<String> suspicion(String value) {
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (Character.isISOControl(c) || Problem.isInvisible(c)) {
                return Optional.of(String.format("contains the invisible character U+%04X", (int) c));
            }
            if (c == '\uFFFD') {
                return Optional.of("contains U+FFFD, the remains of text in another encoding");
            }
            if (i > 0 && isCurly(c) && value.charAt(i - 1) == '=') {
                return Optional.of("contains =" + c + ", so it may include the next attribute");
            }
        }
        return value.startsWith(" ") || value.endsWith(" ") ? Optional.of("begins or ends with a space")
                : Optional.empty();
    }

    private static boolean isCurly(char c) {
        return CURLY.indexOf(c) >= 0;
    }

    private Optional<XmlFault> at(int offset, Place place) {
        char c = text.charAt(offset);
        if (place != Place.VALUE) {
            curlyInValue = -1;
        }
        return switch (place) {
            case VALUE -> inValue(offset, c);
            case TAG, OUTSIDE -> inMarkup(offset, c);
            case COMMENT -> text.startsWith("--", offset) && !text.startsWith("-->", offset)
                    && !text.startsWith("<!--", offset - 2) && !text.startsWith("<!--", offset - 3)
                    ? fault(offset, "a comment contains --", "write - - or = instead") : Optional.empty();
            case TEXT, VERBATIM -> Optional.empty();
        };
    }

    private Optional<XmlFault> inValue(int offset, char c) {
        if (isCurly(c) && curlyInValue < 0) {
            curlyInValue = offset;
        }
        // A value that a typographic quote was meant to end runs on into the next attribute, or the next tag.
        boolean runsOn = c == '<' || text.startsWith("=\"", offset) && offset + 2 < text.length()
                && Character.isLetterOrDigit(text.charAt(offset + 2));
        if (runsOn && curlyInValue >= 0) {
            return inMarkup(curlyInValue, text.charAt(curlyInValue));
        }
        if (c == '<') {
            return fault(offset, "a value contains <", "write &lt; instead, or add the quote that is missing before");
        }
        return c == '&' && !ENTITY.matcher(text).region(offset, text.length()).lookingAt()
                ? fault(offset, "a value contains &", "write &amp; instead") : Optional.empty();
    }

    private Optional<XmlFault> inMarkup(int offset, char c) {
        if (isCurly(c)) {
            return fault(offset, c + " is a typographic quote", "write \" instead");
        }
        if (c >= FIRST_WIDE && c <= LAST_WIDE) {
            return fault(offset, c + " is a full-width character", "write " + (char) (c - WIDE_SHIFT) + " instead");
        }
        return Problem.isInvisible(c) ? fault(offset, c + " is an invisible character", "delete it, or type a space")
                : Optional.empty();
    }

    private Optional<XmlFault> fault(int offset, String what, String remedy) {
        return Optional.of(new XmlFault(new LineIndex(text).at(offset), "xml-syntax", "not well-formed XML: " + what,
                remedy));
    }
}
