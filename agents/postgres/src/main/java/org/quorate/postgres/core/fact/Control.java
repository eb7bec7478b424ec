package org.quorate.postgres.core.fact;

/**
 * A data directory's control file.
 *
 * @param version  PostgreSQL's major version
 * @param timeline that of the latest checkpoint
 * @param redo     where the replay for the latest checkpoint begins
 * @param reached  how far a standby has replayed at least; for {@link State#SHUT_DOWN}, the end of the WAL
 */
public record Control(String system, int version, State state, int timeline, long redo, long reached) {
    /** For a directory without a database. */
    public static final Control NONE = new Control("", 0, State.CRASH_RECOVERY, 0, 0, 0);

    /** PostgreSQL's state of the cluster. */
    public enum State {
        /** A primary has stopped cleanly. */
        SHUT_DOWN,
        SHUT_DOWN_IN_RECOVERY,
        /** A primary runs, is stopping, or has crashed. */
        IN_PRODUCTION,
        CRASH_RECOVERY,
        /** A standby runs, or has crashed. */
        ARCHIVE_RECOVERY
    }
}
