package org.quorate.postgres.core.fact;

import java.util.Optional;
import org.quorate.postgres.core.proof.Comparison;

/**
 * The primary's answer to a node that needs a copy, or is about to follow it.
 *
 * @param obstacle    why it cannot be copied now; empty if it can
 * @param oldestWal   the start of its oldest WAL segment; 0 if it has not answered
 * @param contradicts whether it lacks the last WAL of this node's copy or has other bytes there, on the same timeline
 * @param comparison  present only after the copy was compared with the primary's
 */
public record Source(String obstacle, long oldestWal, boolean contradicts, Optional<Comparison> comparison) {
    /** The obstacle while that comparison is under way. */
    public static final String COMPARING = "comparing its WAL with the primary's";

    /** One that was compared only with the copy's last record. */
    public Source(String obstacle, long oldestWal, boolean contradicts) {
        this(obstacle, oldestWal, contradicts, Optional.empty());
    }

    /** One that was not compared with the copy. */
    public Source(String obstacle, long oldestWal) {
        this(obstacle, oldestWal, false);
    }

    /** The same answer after the comparison. */
    public Source with(Comparison result) {
        return new Source(obstacle, oldestWal, contradicts, Optional.of(result));
    }
}
