package org.quorate.dlm.range;

import java.util.List;
import java.util.Optional;
import org.quorate.wire.MalformedFrameException;

/** A message between a node and the master of a lockspace. The node gives each of its requests an id. */
public sealed interface RangeMessage {
    /** The term in which the message was sent. It means nothing in any other. */
    Term term();

    /** The message for the network, in less than 32 KiB. */
    default byte[] toBytes() {
        return RangeLayout.write(this);
    }

    /** Reads what {@link #toBytes} wrote, and refuses anything else. */
    static RangeMessage read(byte[] bytes) throws MalformedFrameException {
        return RangeLayout.read(bytes);
    }

    /** A message from a node to the master. */
    sealed interface ToMaster extends RangeMessage {}

    /** A message from the master to a node. */
    sealed interface ToNode extends RangeMessage {}

    /** The reason for an {@link Ask}. The order is part of the encoding. */
    enum Purpose {
        /** A lock that fails on a conflict. */
        TRY,
        /** A lock that waits until there is no conflict. */
        WAIT,
        /** A question for a conflict. */
        TEST,
        /** An unlock, which may return when the master has heard the node's earlier messages. */
        CONFIRM
    }

    /** A part of the ranges that a node holds at the beginning of a term. */
    record Report(Term term, List<OwnedRange> ranges, boolean last) implements ToMaster {
        static final int MOST_RANGES = 512;

        /** Refuses a part that is too long for a message. */
        public Report {
            ranges = List.copyOf(ranges);
            if (ranges.size() > MOST_RANGES) {
                throw new IllegalArgumentException("a report of " + ranges.size() + " ranges is too long");
            }
        }
    }

    /** An open request. A new term repeats it. */
    record Ask(Term term, long id, Purpose purpose, OwnedRange range) implements ToMaster {}

    /** The node has taken an offer, and now holds the range. */
    record Taken(Term term, long id) implements ToMaster {}

    /** The node no longer wants a lock, whether or not the master has offered it. */
    record Withdrawn(Term term, long id) implements ToMaster {}

    /** The owner no longer holds any of these bytes. */
    record Released(Term term, OwnedRange range) implements ToMaster {}

    /** The node may take the lock. The master decides nothing else about the file until it knows the outcome. */
    record Offer(Term term, long id) implements ToNode {}

    /** The end of a request that gets no offer, with the conflicting range if there is one. */
    record Reply(Term term, long id, Optional<OwnedRange> conflict) implements ToNode {}
}
