package org.quorate.cman.core.state;

import org.quorate.cman.core.message.CommandedVotes;

/**
 * Numbers that a node keeps on its disk, so that a later start of it counts on and knows what it may have missed.
 *
 * @param epoch   the largest number of an epoch that it has seen; 0 for none
 * @param quorate the largest number of a quorate epoch that it has heard of; 0 for none
 * @param votes   of that quorate epoch, if they differed from cluster.conf
 */
public record StoredCounters(long epoch, long quorate, CommandedVotes votes) {
    /** Of a node that starts for the first time, or has lost its disk. */
    public static final StoredCounters NOTHING = new StoredCounters(0, 0);

    public StoredCounters(long epoch, long quorate) {
        this(epoch, quorate, CommandedVotes.NONE);
    }
}
