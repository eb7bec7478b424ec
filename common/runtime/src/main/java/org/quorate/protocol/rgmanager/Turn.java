package org.quorate.protocol.rgmanager;

import java.time.Duration;

/**
 * What the driver of a drill or patch asks of one node. A turn begins once in each boot, however often it is asked for.
 *
 * @param words the walk, the step, a verb and its arguments, as the script {@code walk} takes them
 */
public record Turn(Mode mode, String words) {
    /** How long {@link Mode#AWAIT} waits. */
    public static final Duration WAIT = Duration.ofSeconds(5);

    /** What is done before the answer. */
    public enum Mode {
        /** Nothing. */
        LOOK,
        /** The turn begins, unless it has begun. */
        BEGIN,
        /** The same, and its end is awaited for a few seconds. */
        AWAIT
    }

    public Turn {
        if (mode == null || words == null || !words.matches("[0-9]+ [0-9]+( [0-9a-z][0-9a-z-]*){1,3}")) {
            throw new IllegalArgumentException("not a turn of a drill or patch");
        }
    }
}
