package org.quorate.config.xml;

/** A cursor that says of each character of a text where in the XML it stands. It accepts any text. */
final class Markup {
    /** Where a character stands. Quotes belong to their tag, and the XML declaration counts as one. */
    enum Place { OUTSIDE, TEXT, TAG, VALUE, COMMENT, VERBATIM }

    private final String text;
    private int offset = -1;
    private Place place = Place.OUTSIDE;
    private int depth;
    /** Where the current tag begins; -1 between tags. */
    private int tag = -1;
    /** The quote that ends the current value; 0 outside of values. */
    private char quote;
    /** Where the current comment, CDATA section or processing instruction ends. */
    private int until;

    Markup(String text) {
        this.text = text;
    }

    int offset() {
        return offset;
    }

    Place place() {
        return place;
    }

    /** Moves to the next character; false at the end. */
    boolean next() {
        if (++offset >= text.length()) {
            return false;
        }
        char c = text.charAt(offset);
        if (quote != 0) {
            quote = c == quote ? 0 : quote;
            place = quote == 0 ? Place.TAG : Place.VALUE;
        } else if (tag >= 0) {
            inTag(c);
        } else if (offset >= until) {
            between(c);
        }
        return true;
    }

    private void inTag(char c) {
        if (c == '"' || c == '\'') {
            quote = c;
        } else if (c == '>') {
            char first = text.charAt(tag + 1);
            depth += first == '/' ? -1 : first == '?' || first == '!' || text.charAt(offset - 1) == '/' ? 0 : 1;
            tag = -1;
        }
    }

    private void between(char c) {
        if (c != '<') {
            place = depth > 0 ? Place.TEXT : Place.OUTSIDE;
        } else if (text.startsWith("<!--", offset)) {
            skip(Place.COMMENT, "<!--", "-->");
        } else if (text.startsWith("<![CDATA[", offset)) {
            skip(Place.VERBATIM, "<![CDATA[", "]]>");
        } else if (text.startsWith("<?", offset) && !isDeclaration()) {
            skip(Place.VERBATIM, "<?", "?>");
        } else {
            place = Place.TAG;
            tag = offset;
        }
    }

    /** Other instructions begin alike, such as xml-stylesheet. */
    private boolean isDeclaration() {
        int after = offset + "<?xml".length();
        return text.startsWith("<?xml", offset) && after < text.length()
                && (text.charAt(after) <= ' ' || text.charAt(after) > '~');
    }

    private void skip(Place kind, String begin, String end) {
        int found = text.indexOf(end, offset + begin.length());
        place = kind;
        until = found < 0 ? text.length() : found + end.length();
    }
}
