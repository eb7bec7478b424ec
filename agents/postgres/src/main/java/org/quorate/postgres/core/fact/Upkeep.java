package org.quorate.postgres.core.fact;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.quorate.postgres.core.archive.Archiver;

/**
 * The server's slots and settings.
 *
 * @param roleCurrent    whether the role for replication has today's password and all its rights
 * @param files          the settings in the administrator's files, by name
 * @param mistake        the place of a mistake that makes the server ignore its files, with no valid copy of them
 * @param pendingRestart the settings whose change needs a restart
 * @param belowLimits    whether a setting is lower than the primary's, so that a standby cannot go on
 * @param commitsWait    false if {@code synchronous_commit} lets commits ignore the replicas by default
 * @param awaitsWal      whether a process waits for WAL to be written
 * @param unlogged       a primary's unlogged tables, each with its database and schema
 */
public record Upkeep(List<Slot> slots, boolean roleCurrent, SortedMap<String, String> files, String mistake,
        List<String> pendingRestart, boolean belowLimits, boolean commitsWait, boolean awaitsWal, Archiver archiver,
        List<String> unlogged, Optional<Retention> retention) {
    public Upkeep {
        slots = List.copyOf(slots);
        pendingRestart = List.copyOf(pendingRestart);
        unlogged = List.copyOf(unlogged);
    }

    /** That of a server without unlogged tables. */
    public Upkeep(List<Slot> slots, boolean roleCurrent, SortedMap<String, String> files, String mistake,
            List<String> pendingRestart, boolean belowLimits, boolean commitsWait, boolean awaitsWal,
            Archiver archiver) {
        this(slots, roleCurrent, files, mistake, pendingRestart, belowLimits, commitsWait, awaitsWal, archiver,
                List.of(), Optional.empty());
    }

    /** This with these unlogged tables. */
    public Upkeep withUnlogged(List<String> tables) {
        return new Upkeep(slots, roleCurrent, files, mistake, pendingRestart, belowLimits, commitsWait, awaitsWal,
                archiver, tables, retention);
    }

    /** This with these facts about the WAL that is kept. */
    public Upkeep with(Retention kept) {
        return new Upkeep(slots, roleCurrent, files, mistake, pendingRestart, belowLimits, commitsWait, awaitsWal,
                archiver, unlogged, Optional.of(kept));
    }

    /** The same for a server that can be given a valid copy of its files. */
    public Upkeep withoutMistake() {
        return new Upkeep(slots, roleCurrent, files, "", pendingRestart, belowLimits, commitsWait, awaitsWal, archiver,
                unlogged, retention);
    }

    /**
     * The WAL that the server keeps.
     *
     * @param walBytes     the size of all segments in pg_wal, with those that wait to be used again
     * @param boundBytes   the cluster's value for {@code max_slot_wal_keep_size}
     * @param boundApplies false if the administrator has set another
     */
    public record Retention(long walBytes, long segmentBytes, long boundBytes, boolean boundApplies) {
        /** The copy of a healthy slot may be this far behind. */
        public static final long HARMLESS_BYTES = 32L << 20;

        /** The cluster's bound for a server whose WAL has this much room. */
        public static long boundFor(long roomBytes) {
            return Math.max(roomBytes / 3 * 2, HARMLESS_BYTES);
        }
    }

    /**
     * A replication slot that is not temporary.
     *
     * @param restart the oldest WAL that it keeps; 0 if it keeps none
     * @param lost    whether PostgreSQL has invalidated it
     */
    public record Slot(String name, Kind kind, boolean active, long restart, boolean lost) {}

    /** The kind of a slot. */
    public enum Kind {
        PHYSICAL,
        LOGICAL,
        /** A logical slot that PostgreSQL 17 or later can copy to its standbys. */
        FAILOVER,
        /** Such a copy. */
        SYNCED
    }
}
