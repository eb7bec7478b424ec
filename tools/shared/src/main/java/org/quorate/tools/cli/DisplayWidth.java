package org.quorate.tools.cli;

import org.jline.utils.WCWidth;

/** The number of columns that text takes on a terminal. */
public final class DisplayWidth {
    private DisplayWidth() {}

    /** Of text without control characters. */
    public static int of(String text) {
        int width = 0;
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            width += WCWidth.wcwidth(text.codePointAt(at));
        }
        return width;
    }
}
