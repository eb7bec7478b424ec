package org.quorate.simulation.invariant;

import java.util.Optional;
import org.quorate.simulation.world.WorldEvent;

/**
 * A stored value that was confirmed is never read back older by a node that is promoted. That ends when an
 * administrator gives up commits, since they form no line from then on; {@link ForcedStartsHold} judges the rest.
 */
public final class ConfirmedValuesLast implements Invariant {
    /** The highest count that was confirmed. */
    private long confirmed;
    /** Whether commits were given up; never reset. */
    private boolean forced;

    @Override
    public Optional<String> judge(WorldEvent happening) {
        forced |= happening instanceof WorldEvent.Forced;
        if (happening instanceof WorldEvent.CountConfirmed(_, long count)) {
            confirmed = Math.max(confirmed, count);
        } else if (happening instanceof WorldEvent.CountRead(var node, long count) && count < confirmed && !forced) {
            return Optional.of("stale value: node " + node + " is promoted with " + count + " commits, but " + confirmed
                    + " were confirmed");
        }
        return Optional.empty();
    }
}
