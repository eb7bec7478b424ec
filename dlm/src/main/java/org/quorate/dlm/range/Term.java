package org.quorate.dlm.range;

/**
 * A period in which a lockspace has the same members, and so the same master. A later term is greater.
 *
 * @param epoch the number of cmand's epoch
 * @param change the number of the lockspace's change within that epoch
 */
public record Term(long epoch, int change) implements Comparable<Term> {
    @Override
    public int compareTo(Term other) {
        return epoch == other.epoch ? Integer.compare(change, other.change) : Long.compare(epoch, other.epoch);
    }

    boolean isAfter(Term other) {
        return compareTo(other) > 0;
    }

    @Override
    public String toString() {
        return epoch + "." + change;
    }
}
