package org.quorate.cman.core.watchdog;

import java.time.Duration;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.time.Moment;

/** This node's time as the quorum disk's master. No two nodes are that at once. */
public final class DiskMastery {
    /** The start of the latest unbroken series of leases with votes. */
    private Moment since = Moment.START;
    /** The end of that series. */
    private Moment until = Moment.START;
    /** The records on the disk, as the latest lease shows them. */
    private VotingHistory records = VotingHistory.BLANK;

    /** Takes a lease with votes. */
    public void renew(Moment end, VotingHistory read, Moment now) {
        since = holds(now) ? since : now;
        until = end;
        records = read;
    }

    /** Takes a lease without votes, or the end of qdiskd. */
    public void end() {
        until = Moment.START;
    }

    /** Whether the disk is known to have a record, and none after the installed one. */
    boolean confirms(VotingRecord installed, Moment now) {
        return holds(now) && !records.isBlank() && VotingHistory.of(installed).knowsAllOf(records);
    }

    /** How long no other node has been master; zero unless this one is. */
    Duration age(Moment now) {
        return holds(now) ? since.until(now) : Duration.ZERO;
    }

    private boolean holds(Moment now) {
        return now.isBefore(until);
    }
}
