package org.quorate.cman.core.message;

import java.time.Duration;
import org.quorate.cman.core.voting.Holder;
import org.quorate.protocol.cman.NodeId;
import org.quorate.wire.Positional;

/**
 * The news that a holder is off.
 *
 * @param holder    the entry that it ends
 * @param how       {@code agent}, {@code override} or {@code external}
 * @param by        the node to which it was reported
 * @param atMillis  the wall-clock time of that report
 * @param ageMillis the time since then
 */
public record Fencing(Holder holder, String how, NodeId by, long atMillis, long ageMillis) implements Positional {

    /** Whether an administrator vouched for it, and so for the node staying off. */
    public boolean isPromise() {
        return how.equals("override");
    }

    public Fencing aged(Duration age) {
        return new Fencing(holder, how, by, atMillis, age.toMillis());
    }
}
