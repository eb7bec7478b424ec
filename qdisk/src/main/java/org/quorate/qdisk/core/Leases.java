package org.quorate.qdisk.core;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.time.Moment;

/** The leases sent to cmand, and what its answers say about the one in force there. */
final class Leases {
    private final String deviceName;
    /** The number of the last lease sent. */
    private long sent;
    /** The number of the last lease that cmand has accepted; at most {@code sent}. */
    private long accepted;
    /** When that answer came. */
    private Moment answered;
    /** The number of the last lease with votes; negative before the first. */
    private long lastWithVotes = -1;
    /** The end of that lease. */
    private Moment votesEnd;
    /** Whether cmand has ended. */
    private boolean cmanLost;

    Leases(String deviceName, Moment now) {
        this.deviceName = deviceName;
        answered = now;
        votesEnd = now;
    }

    /** The next lease of a node that is not master. */
    QdiskEffect withoutVotes(Moment until) {
        return next(NodeSet.EMPTY, until, Optional.empty());
    }

    QdiskEffect next(NodeSet granted, Moment until, Optional<List<String>> records) {
        sent++;
        if (!granted.isEmpty()) {
            lastWithVotes = sent;
            votesEnd = until;
        }
        return new QdiskEffect.Lease(sent, new CmanRequest.LeaseDevice(deviceName, granted.ids(), until.nanos(),
                records.isPresent(), records.orElse(List.of())));
    }

    void accepted(long number, Moment now) {
        accepted = Math.max(accepted, number);
        answered = now;
    }

    void cmanLost() {
        cmanLost = true;
    }

    boolean anyAccepted() {
        return accepted > 0;
    }

    /** Whether cmand may still count the votes, so that the claim must stay on the disk. */
    boolean mayHoldVotes(Moment now) {
        return !cmanLost && accepted <= lastWithVotes && now.isBefore(votesEnd);
    }

    boolean isCmanSilent(Moment now, Duration limit) {
        return cmanLost || accepted < sent && !now.isBefore(answered.plus(limit));
    }
}
