package org.quorate.postgres.core.fact;

/**
 * The work in the background that makes the data directory a copy of the primary's. There is at most one.
 *
 * @param generation that of the record when it began
 * @param why        the cause of its failure
 */
public record Job(Kind kind, State state, int generation, String why) {
    /** There is none. */
    public static final Job NONE = new Job(Kind.CLONE, State.NONE, 0, "");

    /** The kind of work. */
    public enum Kind {
        /** Makes a new copy beside the old one. */
        CLONE,
        /** Replaces the old copy by that one. */
        INSTALL,
        REWIND
    }

    /** How far it is. */
    public enum State { NONE, RUNNING, SUCCEEDED, FAILED }
}
