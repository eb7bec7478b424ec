package org.quorate.config.xml;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import org.quorate.config.xml.Markup.Place;

/** The no-break spaces of web pages and the wide spaces of Chinese input methods, which look like ordinary ones. */
final class PastedBlanks {
    private static final char NO_BREAK = '\u00A0';
    /** Their bytes in UTF-8, one in each character. */
    private static final List<String> ENCODED = List.of(encoded(NO_BREAK), encoded('\u3000'));

    private PastedBlanks() {}

    private static String encoded(char blank) {
        return new String(String.valueOf(blank).getBytes(UTF_8), ISO_8859_1);
    }

    /**
     * A file in UTF-8 with spaces in their place wherever XML forbids them: in tags, and outside the root. A
     * well-formed file stays as it is.
     */
    static byte[] replaced(byte[] file) {
        if (!mayHaveAny(file)) {
            return file;
        }
        String bytes = new String(file, ISO_8859_1);
        var repaired = new StringBuilder(bytes.length());
        int done = 0;
        for (var markup = new Markup(bytes); markup.next();) {
            if (markup.place() == Place.TAG || markup.place() == Place.OUTSIDE) {
                for (String blank : ENCODED) {
                    if (bytes.startsWith(blank, markup.offset())) {
                        repaired.append(bytes, done, markup.offset()).append(' ');
                        done = markup.offset() + blank.length();
                    }
                }
            }
        }
        return done == 0 ? file : repaired.append(bytes, done, bytes.length()).toString().getBytes(ISO_8859_1);
    }

    /** Spares most files a copy. */
    private static boolean mayHaveAny(byte[] file) {
        for (byte one : file) {
            if (one == (byte) 0xC2 || one == (byte) 0xE3) {
                return true;
            }
        }
        return false;
    }

    /** The text without white space at its ends, no-break spaces included. */
    static String strip(CharSequence text) {
        int start = 0;
        int end = text.length();
        while (start < end && isBlank(text.charAt(start))) {
            start++;
        }
        while (start < end && isBlank(text.charAt(end - 1))) {
            end--;
        }
        return text.subSequence(start, end).toString();
    }

    private static boolean isBlank(char c) {
        return c == NO_BREAK || Character.isWhitespace(c);
    }
}
