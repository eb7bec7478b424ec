package org.quorate.simulation.invariant;

import java.util.Optional;
import org.quorate.simulation.world.WorldEvent;

/** A stored value that was confirmed is never read back older by a node that is promoted. */
public final class ConfirmedValuesLast implements Invariant {
    /** The highest count that was confirmed. */
    private long confirmed;

    @Override
    public Optional<String> judge(WorldEvent happening) {
        if (happening instanceof WorldEvent.CountConfirmed(_, long count)) {
            confirmed = Math.max(confirmed, count);
        } else if (happening instanceof WorldEvent.CountRead(var node, long count) && count < confirmed) {
            return Optional.of("stale value: node " + node + " is promoted with " + count + " commits, but " + confirmed
                    + " were confirmed");
        }
        return Optional.empty();
    }
}
