package org.quorate.fenced.core;

import java.time.Duration;
import java.util.Optional;
import org.quorate.fenced.core.state.Reason;
import org.quorate.time.Moment;

/**
 * When this node may act in a fence race. A device carries out an order even if the node that gave it has died, so the
 * two nodes give their orders in alternate slots, each long enough for the other to be off.
 *
 * @param later how long to wait for the other to act
 * @param ifOff the same if its device says that it is off; at most {@code later}, and empty if that counts for nothing
 * @param why   the reason if that is more than nothing
 * @param slot  how long each of the two then has for itself; zero where nobody else acts
 * @param grace for how long after the start of its slot a node may still begin its next method
 */
record Turn(Duration later, Optional<Duration> ifOff, Optional<Reason> why, Duration slot, Duration grace) {
    static final Turn FIRST = first(Duration.ZERO, Duration.ZERO);

    /** The turn of a node that waits for nobody. */
    static Turn first(Duration slot, Duration grace) {
        return new Turn(Duration.ZERO, Optional.of(Duration.ZERO), Optional.empty(), slot, grace);
    }

    /** This turn in a race that begins so much later. A node that is off has resumed nobody, so that wait stays. */
    Turn after(Duration lead) {
        return lead.isZero() ? this
                : new Turn(later.plus(lead), ifOff, why.or(() -> Optional.of(Reason.RACE_RESUMED)), slot, grace);
    }

    /** The earliest moment for the next method, if this node's first slot began at {@code first}. */
    Moment nextMethod(Moment first, Moment now) {
        var begin = slot.isZero() ? now : slotFrom(first, now, grace);
        return begin.isBefore(now) ? now : begin;
    }

    /** The earliest moment for a new round of all methods. */
    Moment nextRound(Moment first, Moment earliest) {
        return slot.isZero() ? earliest : slotFrom(first, earliest, Duration.ZERO);
    }

    private Moment slotFrom(Moment first, Moment now, Duration open) {
        var begin = first;
        while (begin.plus(open).isBefore(now)) {
            begin = begin.plus(slot.multipliedBy(2));
        }
        return begin;
    }
}
