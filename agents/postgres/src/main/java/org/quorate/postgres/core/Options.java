package org.quorate.postgres.core;

import java.time.Duration;
import java.util.List;
import org.quorate.config.postgres.BarredNodes;
import org.quorate.postgres.core.fact.Standbys;

/**
 * The attributes of the resource that the core needs.
 *
 * @param data         the data directory, for messages
 * @param log          the server's log, for messages
 * @param shutdownWait how long a clean shutdown may take
 * @param maxLagBytes  how far a replica may be behind and still get readers
 * @param stallTimeout how long a primary may be unable to write; zero for no limit
 */
public record Options(String data, String log, Synchronous synchronous, Duration shutdownWait,
        List<String> neverPrimary, List<String> neverSynchronous, long maxLagBytes, Duration stallTimeout) {
    public Options {
        neverPrimary = List.copyOf(neverPrimary);
        neverSynchronous = List.copyOf(neverSynchronous);
    }

    /** When a commit waits for a replica. */
    public enum Synchronous {
        /** Unless no replica is left. */
        ON,
        STRICT,
        OFF
    }

    boolean rulesOut(String node) {
        return new BarredNodes(neverPrimary, neverSynchronous).fromPromotion(node);
    }

    /** The standbys of a primary that wants these members. */
    Standbys standbysFor(List<String> wanted) {
        if (synchronous == Synchronous.OFF || wanted.isEmpty()) {
            return synchronous == Synchronous.STRICT ? Standbys.BLOCKED : Standbys.NONE;
        }
        return Standbys.of(wanted);
    }
}
