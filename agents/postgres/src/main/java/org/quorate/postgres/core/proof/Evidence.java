package org.quorate.postgres.core.proof;

import java.util.Optional;
import java.util.SortedMap;

/**
 * The evidence about the commits of the local copy.
 *
 * @param timelineStart where its newest timeline begins; 0 if that is not known
 * @param scanning      whether a scan is due, and has not ended yet
 * @param scan          for a copy without a server that has WAL to replay, and for a standby without a primary
 * @param received      the WAL that each replica has told of; present only after they were asked during this call
 */
public record Evidence(Confirmations confirmations, long timelineStart, boolean scanning, Optional<WalScan> scan,
        Optional<SortedMap<String, Long>> received) {
    /** Without a database. */
    public static final Evidence NONE = new Evidence(Confirmations.NONE, 0, false, Optional.empty(), Optional.empty());
}
