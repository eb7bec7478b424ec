package org.quorate.dlm.core.state;

/** How a program's user relates to a lockspace, which like a device file belongs to user root and group root. */
public enum UserClass {
    /** Root, or dlmd's own user. */
    OWNER(0),
    /** A user whose primary group is root. */
    GROUP(0060),
    /** Any other user. */
    OTHER(0006);

    private final int neededBits;

    UserClass(int neededBits) {
        this.neededBits = neededBits;
    }

    /** Whether these permissions let it take locks, which needs both read and write permission. */
    public boolean mayUse(int permissions) {
        return (permissions & neededBits) == neededBits;
    }
}
