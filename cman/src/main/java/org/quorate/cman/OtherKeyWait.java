package org.quorate.cman;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Takeover;
import org.quorate.time.Moment;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The wait of a takeover while a node is heard with another cluster key. That node is alive and may run the services,
 * and this one may have been down while the key was changed. Only takeovers that wait anyway are held back, so that
 * packets of a stranger cannot keep a running cluster from fencing.
 */
final class OtherKeyWait {
    /** How often a held claim is looked at; shorter than the time for which a mismatch is reported. */
    static final Duration RETRY = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(OtherKeyWait.class);
    /** Gives the nodes time to meet after the key has been copied. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    /** When the wait ends unless a mismatch is heard again; empty while there is no wait. */
    private Optional<Moment> until = Optional.empty();

    /**
     * Whether fenced's claim of a victim must wait.
     *
     * @param claimedIn  the number of the epoch that the claim was made in
     * @param mismatches the addresses recently heard with another key
     */
    boolean holds(long claimedIn, Epoch epoch, List<String> mismatches, Moment now) {
        if (claimedIn != epoch.number() || epoch.takeover().kind() != Takeover.Kind.WAITING) {
            return false;
        }
        until = until.filter(now::isBefore);
        if (!mismatches.isEmpty()) {
            if (until.isEmpty()) {
                LOG.warn("not fencing while {} runs with a different cluster key; copy /etc/cluster/authkey, or run"
                        + " cman_tool expected to fence all absent nodes", String.join(", ", mismatches));
            }
            until = Optional.of(now.plus(GRACE));
        }
        return until.isPresent();
    }
}
