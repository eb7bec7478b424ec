package org.quorate.qdisk.core;

import java.util.List;

/**
 * The part of a status block that holds voting records.
 *
 * @param loss       random name of the last occasion on which this area's content was lost; 0 if it never was
 * @param sequence   the number of texts stored in it since then
 * @param supersedes the losses in other blocks that the owner had read before it stored this text
 * @param text       the voting records, which only cmand understands
 */
public record RecordArea(long loss, long sequence, List<Long> supersedes, PackedText text) {
    /** The area of a node that has never stored a text. */
    public static final RecordArea EMPTY = new RecordArea(0, 0, List.of(), PackedText.EMPTY);

    public RecordArea {
        supersedes = List.copyOf(supersedes);
    }

    /** The mark that stands in place of a content that may have been lost. */
    public static RecordArea lost(long loss) {
        return new RecordArea(loss, 0, List.of(), PackedText.EMPTY);
    }

    boolean isLost() {
        return loss != 0 && sequence == 0;
    }

    /** Whether this is an earlier version of the same area. The sequence starts again after a loss. */
    boolean precedes(RecordArea other) {
        return loss == other.loss && sequence < other.sequence;
    }
}
