package org.quorate.prediction;

import java.util.Locale;

/** The effect of a failure on a service. */
public enum Fate {
    /** It runs afterwards where it ran before. */
    STAYS,
    /** It runs afterwards on another node. */
    MOVES,
    /** It runs afterwards, and did not before. */
    STARTS,
    /** It ran before, and does not afterwards. */
    STOPS,
    /** The same, but only until a node is fenced. */
    WAITS,
    /** It is enabled, and runs neither before nor afterwards. */
    DOWN,
    /** It is not meant to run. */
    DISABLED,
    /** Something decides that the prediction cannot see. */
    UNKNOWN;

    /** As in JSON. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
