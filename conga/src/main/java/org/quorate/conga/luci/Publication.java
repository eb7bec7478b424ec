package org.quorate.conga.luci;

import java.util.Optional;
import org.quorate.conga.http.ServerEvent;

/**
 * One state of a cluster as server-sent events, encoded once for all streams.
 *
 * <p>A reader that has the previous state gets a {@code patch}: the state with only the services that changed.
 */
final class Publication {
    private final long number;
    private final ClusterState state;
    private final Optional<ServerEvent> patch;
    private ServerEvent snapshot;
    private ServerEvent snapshotWithoutOutput;

    Publication(ClusterState first) {
        this(1, first, Optional.empty());
    }

    private Publication(long number, ClusterState state, Optional<ServerEvent> patch) {
        this.number = number;
        this.state = state;
        this.patch = patch;
    }

    Publication next(ClusterState next) {
        return new Publication(number + 1, next, next.status().patchFrom(state.status()).map(changed -> new ServerEvent(
                "patch", next.withStatus(changed))));
    }

    long number() {
        return number;
    }

    ClusterState state() {
        return state;
    }

    /** The event for a reader whose last state had this number. */
    ServerEvent eventAfter(long seen) {
        return patch.filter(_ -> seen == number - 1).orElseGet(this::snapshot);
    }

    /** The event for a reader who may not see the output of agents. */
    synchronized ServerEvent eventWithoutOutput() {
        if (snapshotWithoutOutput == null) {
            snapshotWithoutOutput = new ServerEvent("snapshot", state.withoutOutput());
        }
        return snapshotWithoutOutput;
    }

    private synchronized ServerEvent snapshot() {
        if (snapshot == null) {
            snapshot = new ServerEvent("snapshot", state);
        }
        return snapshot;
    }
}
