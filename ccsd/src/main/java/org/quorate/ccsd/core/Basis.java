package org.quorate.ccsd.core;

/**
 * The standing of a configuration in the cluster: a quorate cluster agreed on it in this epoch, or somebody wrote it,
 * while its node was stopped, in the place of what had been agreed on in this epoch.
 *
 * @param epoch  the number of that epoch's voting record, and never less than that of an agreement before it; 0 where
 *               it is not known. Releases up to 0.3.0 gave the number of the epoch itself
 * @param agreed whether a quorate cluster agreed on this very configuration
 */
public record Basis(long epoch, boolean agreed) {
    /** Of a file without a record. */
    public static final Basis UNKNOWN = new Basis(0, false);

    /**
     * Whether a version that rests on this comes before another. The later agreement does; where one of them is not
     * known, and within one epoch, the higher version.
     */
    boolean isBefore(int version, Basis other, int otherVersion) {
        return epoch == 0 || other.epoch == 0 || epoch == other.epoch ? version > otherVersion : epoch > other.epoch;
    }

    /** Whether a version that rests on this is an agreement that the holder of the other version has missed. */
    boolean isMissedBy(int version, Basis other, int otherVersion) {
        return agreed && version > otherVersion && (epoch == 0 || epoch > other.epoch);
    }
}
