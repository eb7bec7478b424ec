package org.quorate.postgres.core.fact;

import java.util.List;
import java.util.Optional;

/**
 * The settings of a server that the cluster changes while it runs.
 *
 * @param awaitedSlots the slots that must have a change before a logical consumer gets it
 */
public record Wiring(Optional<Upstream> upstream, Archive archive, Standbys standbys, List<String> awaitedSlots) {
    /** A standby that receives nothing. */
    public static final Wiring DETACHED = detached(Archive.OFF);

    public Wiring {
        awaitedSlots = List.copyOf(awaitedSlots);
    }

    /**
     * The server from which a standby receives WAL.
     *
     * @param mustBePrimary makes a receiver that starts just as its source is taken away refuse a demoted server
     * @param slot          empty for none
     * @param syncsSlots    whether PostgreSQL is to copy its logical slots
     */
    public record Upstream(String node, int port, boolean mustBePrimary, String slot, boolean syncsSlots) {}

    /** The files that the administrator's {@code restore_command} is run for. */
    public enum Archive {
        /** None, so that a slow or dead archive delays nothing. */
        OFF,
        WAL,
        /** Only timeline histories, so that a promotion takes no number that the archive has. */
        HISTORY,
        /** The server was configured by an earlier supervisor. */
        UNKNOWN
    }

    /** A standby that has at most the archive. */
    public static Wiring detached(Archive archive) {
        return new Wiring(Optional.empty(), archive, Standbys.BLOCKED, List.of());
    }

    /** A standby that receives WAL. */
    public static Wiring receiving(Upstream upstream, Archive archive) {
        return new Wiring(Optional.of(upstream), archive, Standbys.BLOCKED, List.of());
    }

    /** A primary. */
    public static Wiring sending(Standbys standbys, List<String> awaitedSlots) {
        return new Wiring(Optional.empty(), Archive.OFF, standbys, awaitedSlots);
    }
}
