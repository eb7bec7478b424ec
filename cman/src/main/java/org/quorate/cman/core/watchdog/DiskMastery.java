package org.quorate.cman.core.watchdog;

import java.time.Duration;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.time.Moment;

/** This node's time as the quorum disk's master. No two nodes are that at once. */
public final class DiskMastery {
    /** The start of the latest unbroken series of leases with votes. */
    private Moment since = Moment.START;
    /** The end of that series. */
    private Moment until = Moment.START;
    /** By the records on the disk, as the leases of that series have shown them. */
    private final UnbrokenMemberships memberships = new UnbrokenMemberships();

    /** Takes a lease with votes. */
    public void renew(Moment end, VotingHistory read, Moment now) {
        if (!holds(now)) {
            since = now;
            memberships.forget();
        }
        until = end;
        memberships.stores(read);
    }

    /** Takes a lease without votes, or the end of qdiskd. */
    public void end() {
        until = Moment.START;
    }

    /** Whether the disk is known to have a record, and none that stands against the question. */
    boolean confirms(CmanMessage.AskConfirmation asked, Moment now) {
        return holds(now) && memberships.confirm(asked);
    }

    /** How long no other node has been master; zero unless this one is. */
    Duration age(Moment now) {
        return holds(now) ? since.until(now) : Duration.ZERO;
    }

    private boolean holds(Moment now) {
        return now.isBefore(until);
    }
}
