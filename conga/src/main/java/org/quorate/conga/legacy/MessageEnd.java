package org.quorate.conga.legacy;

/** Finds the end of an XML document in a stream, in linear time. ricci 1.0 has no other framing. */
final class MessageEnd {
    private final StringBuilder tag = new StringBuilder();
    private char quote;
    private int depth;

    /** Takes the next byte, and returns whether it closes the root element. */
    boolean accept(char next) {
        if (tag.isEmpty() && next != '<') {
            return false;
        }
        tag.append(next);
        if (tag.length() > 1 && (tag.charAt(1) == '!' || tag.charAt(1) == '?')) {
            if (tag.length() > 2 && endsWith(tag.charAt(2) == '-' ? "-->" : tag.charAt(2) == '[' ? "]]>" : ">")) {
                tag.setLength(0);
            }
        } else if (quote != 0) {
            quote = next == quote ? 0 : quote;
        } else if (next == '"' || next == '\'') {
            quote = next;
        } else if (next == '>') {
            depth += tag.charAt(1) == '/' ? -1 : endsWith("/>") ? 0 : 1;
            tag.setLength(0);
            return depth <= 0;
        }
        return false;
    }

    private boolean endsWith(String end) {
        return tag.indexOf(end, tag.length() - end.length()) >= 0;
    }
}
