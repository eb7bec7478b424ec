package org.quorate.margin;

import java.util.Locale;

/**
 * Something that has a time limit. A field that its kind does not have is empty, or 0.
 *
 * @param subject the node that was silent, was to be fenced, or used the disk; for an agent, the service's full name
 * @param part    the resource as {@code type:name}, or the fence device
 * @param action  the agent's own word for the call
 * @param depth   of a resource's status check
 */
public record Timed(Kind kind, String subject, String part, String action, int depth) {
    /** The kinds of things that are timed. Their names are stored. */
    public enum Kind {
        /** The time between two signs of life of a member. */
        SILENCE,
        /** A call of a resource agent. */
        AGENT,
        /** A call of a fence agent. */
        FENCE,
        /** The time from the start of one cycle on the quorum disk to the end of the next. */
        DISK,
        /** The time from the start of one cycle on the arbiter to the end of the next. */
        ARBITER;

        /** As in the metrics. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The silence of a node, or its cycles on the quorum disk or the arbiter. */
    public static Timed ofNode(Kind kind, String node) {
        return new Timed(kind, node, "", "", 0);
    }

    /** The action, with its depth if it has one: {@code start} or {@code status:10}. */
    public String call() {
        return depth == 0 ? action : action + ":" + depth;
    }
}
