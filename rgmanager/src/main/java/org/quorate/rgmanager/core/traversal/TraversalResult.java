package org.quorate.rgmanager.core.traversal;

/**
 * The result of a tree traversal, or of a part of one.
 *
 * @param bits {@link #FAILURE}, {@link #RECOVERABLE} and {@link #PARTIAL}, or-ed; rg_test exits with them. After an
 *             inquiry also {@link #UNCERTAIN}
 */
public record TraversalResult(int bits) {
    /** The service has failed, or the operation. */
    public static final int FAILURE = 1;
    /** Something has failed that can be repaired in place by a conditional stop and start. */
    public static final int RECOVERABLE = 2;
    /** Something that is not critical is or will be out of service. */
    public static final int PARTIAL = 4;
    /** Beside a failed inquiry: an agent could not tell whether its resource runs. */
    public static final int UNCERTAIN = 8;

    /** Nothing is wrong. */
    public static final TraversalResult SUCCESS = new TraversalResult(0);
    static final TraversalResult FAILED = new TraversalResult(FAILURE);
    static final TraversalResult UNKNOWN = new TraversalResult(FAILURE | UNCERTAIN);

    /** Whether nothing is wrong. */
    public boolean success() {
        return bits == 0;
    }

    /** Whether the service or the operation has failed. */
    public boolean failure() {
        return (bits & FAILURE) != 0;
    }

    /** Whether something can be repaired in place. */
    public boolean recoverable() {
        return (bits & RECOVERABLE) != 0;
    }

    /** Whether something that is not critical is out of service. */
    public boolean partial() {
        return (bits & PARTIAL) != 0;
    }

    /** Whether what failed may run all the same. */
    public boolean uncertain() {
        return (bits & UNCERTAIN) != 0;
    }

    TraversalResult and(TraversalResult other) {
        return new TraversalResult(bits | other.bits);
    }
}
