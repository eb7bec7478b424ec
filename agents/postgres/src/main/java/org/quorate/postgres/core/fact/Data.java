package org.quorate.postgres.core.fact;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The data directory.
 *
 * @param timeline the newest one of which it has WAL
 * @param forks    where the timeline of the record leaves each of its ancestors; empty until that history is fetched
 * @param leftAt   where its own timeline leaves that of the record; 0 if that is not among its ancestors
 * @param slots    the replication slots that belong to the primary, and so may be dropped on a replica
 */
public record Data(Content content, Control control, Optional<Mark> mark, List<Flag> flags, int timeline,
        SortedMap<Integer, Long> forks, long leftAt, List<String> slots, Inventory.OnDisk onDisk) {
    public Data {
        flags = List.copyOf(flags);
        slots = List.copyOf(slots);
    }

    /** One whose parts were not examined. */
    public Data(Content content, Control control, Optional<Mark> mark, List<Flag> flags, int timeline,
            SortedMap<Integer, Long> forks, long leftAt, List<String> slots) {
        this(content, control, mark, flags, timeline, forks, leftAt, slots, Inventory.OnDisk.NONE);
    }

    /** The kind of its content. */
    public enum Content {
        EMPTY,
        DATABASE,
        /** A complete clone that has not replaced the old content yet. */
        CLONE,
        OTHER
    }

    /** A file whose existence says something. */
    public enum Flag {
        STANDBY_SIGNAL,
        /** {@code backup_label}: no server has run on it since it was copied. */
        BACKUP,
        /** {@code recovery.signal}: a restore waits for its recovery. */
        RECOVERY_SIGNAL,
        /** A rewind has begun, and has not finished. */
        REWINDING,
        /** {@code quorate.promote}. */
        PROMOTE_REQUEST,
        /** {@code quorate.clone}. */
        CLONE_REQUEST,
        /** {@code postmaster.opts} says that the last server was started without the cluster's settings. */
        STARTED_BY_HAND
    }

    /** Without a database. */
    public static Data of(Content content, List<Flag> flags) {
        return new Data(content, Control.NONE, Optional.empty(), flags, 0, new TreeMap<>(), 0, List.of());
    }

    /** Whether the file exists. */
    public boolean has(Flag flag) {
        return flags.contains(flag);
    }

    /**
     * Whether it is a primary that can go on without a recovery. It would overwrite the WAL that an older data
     * directory finds behind its last checkpoint.
     */
    public boolean hasStoppedCleanly() {
        return control.state() == Control.State.SHUT_DOWN && onDisk.walEnd() <= control.reached();
    }

    /** Whether an administrator has ordered that this copy become the database. */
    public boolean isForced() {
        return content == Content.DATABASE && has(Flag.PROMOTE_REQUEST);
    }
}
