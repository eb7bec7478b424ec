package org.quorate.tools.cli;

/** The number of columns that text takes on a terminal. */
public final class DisplayWidth {
    /** The first and last code point of each block that takes two columns: East Asian scripts, and emoji. */
    private static final int[][] WIDE = {{0x1100, 0x115F}, {0x2E80, 0x303E}, {0x3041, 0xA4CF}, {0xA960, 0xA97F},
        {0xAC00, 0xD7A3}, {0xF900, 0xFAFF}, {0xFE10, 0xFE19}, {0xFE30, 0xFE6F}, {0xFF01, 0xFF60}, {0xFFE0, 0xFFE6},
        {0x1F300, 0x1F64F}, {0x1F680, 0x1F6FF}, {0x1F900, 0x1FAFF}, {0x20000, 0x3FFFD}};
    private static final int FIRST_COMBINING = 0x300;

    private DisplayWidth() {}

    /** Of text without control characters. */
    public static int of(String text) {
        int width = 0;
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            width += of(text.codePointAt(at));
        }
        return width;
    }

    static int of(int letter) {
        if (letter < FIRST_COMBINING) {
            return 1;
        }
        int type = Character.getType(letter);
        if (type == Character.NON_SPACING_MARK || type == Character.ENCLOSING_MARK || type == Character.FORMAT) {
            return 0;
        }
        for (int[] block : WIDE) {
            if (letter >= block[0] && letter <= block[1]) {
                return 2;
            }
        }
        return 1;
    }
}
