package org.quorate.protocol.rgmanager;

/**
 * The failure of one resource on one node, as values that each reader puts into its own words.
 *
 * @param resource its type and name, such as {@code script:app}
 * @param action   the agent's action, or {@value #HEALTH}
 * @param amount   the exit status, or the seconds that have passed; else 0
 * @param output   the program's own words; may be empty
 */
public record ResourceFailure(int node, String resource, String action, Kind kind, int amount, String output) {
    /** The action that is the resource's health check. */
    public static final String HEALTH = "health";

    /** A kind of a later release is unknown here. */
    public ResourceFailure {
        kind = kind == null ? Kind.FAILED : kind;
    }

    /** How it has failed. */
    public enum Kind {
        /** There is no exit status, as for a health check. */
        FAILED,
        EXITED,
        TIMED_OUT,
        /** The start still waits for the first pass of the health check. */
        AWAITED
    }

    /** The same with other words of the program. */
    public ResourceFailure saying(String words) {
        return new ResourceFailure(node, resource, action, kind, amount, words);
    }
}
