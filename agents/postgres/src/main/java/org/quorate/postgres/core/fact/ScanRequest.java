package org.quorate.postgres.core.fact;

import java.util.Optional;

/**
 * The scan of the WAL that an observation needs.
 *
 * @param from     where the replay begins, or how far it has come
 * @param received the end of the WAL that the standby has received
 * @param stopped  whether no server runs
 */
public record ScanRequest(long from, long received, boolean stopped) {
    /** None is needed if nothing is left to replay, or if a primary could send a damaged record again. */
    public static Optional<ScanRequest> of(ClusterView view, Data data, Server server, boolean electing) {
        if (server.is(Server.Phase.ABSENT, Server.Phase.ORPHANS)) {
            return Optional.of(new ScanRequest(data.control().redo(), 0, true))
                    .filter(_ -> data.onDisk().walEnd() > 0 && !data.hasStoppedCleanly());
        }
        // A promotion renames and removes files.
        boolean waits = (electing || !view.hasPrimary()) && server.is(Server.Phase.STANDBY)
                && server.wiring().archive() != Wiring.Archive.HISTORY;
        return server.session().map(Session::replay).filter(replay -> waits && (replay.received() > replay.replayed()
                        || replay.received() == 0 || view.record().primary().equals(view.self())))
                .map(replay -> new ScanRequest(replay.replayed(), replay.received(), false));
    }
}
