package org.quorate.protocol.cman;

/** The state of a node in {@code cman_tool nodes}. It travels as text, so a newer release may add one. */
public enum MemberState {
    /** In the current epoch. */
    MEMBER("Member"),
    /** In the current epoch, and has announced that it leaves. */
    LEAVING("Leaving"),
    /** Not in the current epoch. */
    DEAD("Dead"),
    /** On its way into the cluster. */
    JOINING("Joining"),
    /** Kept out, because it came back with an old state. */
    DISALLOWED("Disallowed");

    private final String text;

    MemberState(String text) {
        this.text = text;
    }

    /** As in {@code cman_tool nodes -F state}. */
    public String text() {
        return text;
    }
}
