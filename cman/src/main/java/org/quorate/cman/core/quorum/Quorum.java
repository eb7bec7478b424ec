package org.quorate.cman.core.quorum;

/**
 * How many votes a partition needs in order to act, and how many it has.
 *
 * @param needed  votes, at least 1
 * @param present votes of the epoch's members and of the quorum device
 */
public record Quorum(int needed, int present) {
    /** More than half of what is expected or present, whichever is more; 1 in two-node mode (cman(5)). */
    public static Quorum of(int expected, int present, boolean twoNode) {
        return new Quorum(twoNode ? 1 : Math.max(expected, present) / 2 + 1, present);
    }

    /** Whether the partition may act. */
    public boolean reached() {
        return present >= needed;
    }

    /** Whether an administrator may ask for it: quorum must neither be out of reach nor fit in twice. */
    public boolean sane() {
        return needed >= present / 2 && needed <= present;
    }
}
