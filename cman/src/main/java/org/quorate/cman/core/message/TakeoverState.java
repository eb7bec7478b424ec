package org.quorate.cman.core.message;

import java.util.List;
import org.quorate.cman.core.voting.Holder;
import org.quorate.cman.core.voting.Start;
import org.quorate.protocol.cman.Takeover;
import org.quorate.wire.Positional;

/**
 * A takeover as the members carry it from one epoch to the next.
 *
 * @param kind         why they take over
 * @param members      who takes over
 * @param basis        the number of the newest record that they know with one of the victims as a member
 * @param victims      the nodes to switch off
 * @param orders       that the record at its end will follow
 * @param windowMillis how long a report of "off" counts while other victims are awaited
 */
public record TakeoverState(Takeover.Kind kind, List<Start> members, long basis, List<Holder> victims,
        List<VoteChange> orders, long windowMillis) implements Positional {

    /** No takeover. */
    public static final TakeoverState NONE =
            new TakeoverState(Takeover.Kind.NONE, List.of(), 0, List.of(), List.of(), 0);

    public TakeoverState {
        members = List.copyOf(members);
        victims = List.copyOf(victims);
        orders = List.copyOf(orders);
    }
}
