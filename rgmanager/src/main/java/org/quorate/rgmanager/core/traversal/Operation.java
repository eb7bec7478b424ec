package org.quorate.rgmanager.core.traversal;

/** An operation on every use of a resource in the tree, and on its children. */
public enum Operation {
    /** Starts: a node before its children, and the first failure ends it. */
    START,
    /** Stops: the children before the node, all of them, whatever fails. */
    STOP,
    /** Checks what is due, and marks what is to be repaired. */
    STATUS,
    /** Checks at depth 0 whether it runs, without regard to intervals and without consequences. */
    INQUIRY,
    /** Starts what is marked {@code Mark#NEEDSTART}. */
    CONDITIONAL_START,
    /** Stops what is marked {@code Mark#NEEDSTOP}. */
    CONDITIONAL_STOP,
    /** Starts what is disabled. */
    CONVALESCE
}
