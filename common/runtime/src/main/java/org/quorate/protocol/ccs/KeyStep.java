package org.quorate.protocol.ccs;

import java.util.Objects;

/**
 * A step of a change of the cluster key, for one node. Repeating it changes nothing.
 *
 * @param action what to do
 * @param from   the id of the key that is replaced
 * @param to     the id of the new key; empty before there is one
 * @param inUse  whether a member has switched to the new key, so that it wins over any other new key
 */
public record KeyStep(Action action, String from, String to, boolean inUse) {
    /** The step that only asks. */
    public static final KeyStep CHECK = new KeyStep(Action.CHECK, "", "", false);

    public KeyStep {
        action = Objects.requireNonNullElse(action, Action.CHECK);
        from = Objects.requireNonNullElse(from, "");
        to = Objects.requireNonNullElse(to, "");
    }

    /** The steps, in their order. */
    public enum Action {
        /** Make sure that all daemons use the keys on the disk. */
        CHECK,
        /** Create a new key and accept it, unless a change is under way. */
        BEGIN,
        /** Send the new key to all members. */
        SHARE,
        /** Accept the new key beside the old one. */
        ACCEPT,
        /** Put the new key into {@code authkey}, and let no node join by the old one. */
        SWITCH,
        /** Drop the old key, unless a member still needs it. */
        DROP
    }

    /** The same change with another action. */
    public KeyStep with(Action other) {
        return new KeyStep(other, from, to, inUse);
    }
}
