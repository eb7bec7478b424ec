package org.quorate.tools.pacemaker.cib;

import org.quorate.tools.pacemaker.output.Origin;

/** Bounds the work of an import. Templates, sets and patterns multiply, so a small file can stand for a huge one. */
public final class Budget {
    /** Allows half a million items, which fit into the heap of ccs_tool. */
    private static final long STEPS = 100_000_000;
    private static final int STEPS_PER_ITEM = 200;
    private static final int CHARACTERS_PER_ITEM = 40;

    private long left = STEPS;

    /** Counts steps that take time only. */
    public void steps(long count) {
        left -= count;
        if (left < 0) {
            throw new Unreadable(Origin.Input.CIB, 0, "over the size limit once its templates, sets and patterns are"
                    + " expanded; import it in parts");
        }
    }

    /** Counts items that are kept, such as pairs of resources. */
    public void items(long count) {
        steps(count * STEPS_PER_ITEM);
    }

    /** Counts a text that is copied into the output. */
    void text(String text) {
        items(1 + text.length() / CHARACTERS_PER_ITEM);
    }

    /** A text whose every read is a step, for a regular expression that may backtrack without end. */
    CharSequence metered(String text) {
        return new CharSequence() {
            @Override
            public int length() {
                return text.length();
            }

            @Override
            public char charAt(int index) {
                steps(1);
                return text.charAt(index);
            }

            @Override
            public CharSequence subSequence(int start, int end) {
                return text.subSequence(start, end);
            }

            @Override
            public String toString() {
                return text;
            }
        };
    }
}
