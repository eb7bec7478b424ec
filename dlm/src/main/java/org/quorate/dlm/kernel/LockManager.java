package org.quorate.dlm.kernel;

import java.util.SortedSet;
import org.quorate.protocol.cman.NodeId;

/** The part of dlmd's own lock manager on which the controller relies. */
public interface LockManager {
    /** The failed nodes that are not fenced yet. */
    SortedSet<NodeId> victims();

    /** Whether it has heard from all its peers in this epoch, and so knows their lockspaces. */
    boolean knowsLockspaces();

    /** Whether a program on any node has a lockspace of this name open in dlmd itself. */
    boolean hasLockspace(String name);

    /** Counts a lockspace of the kernel as state, for which this node is fenced if it fails. */
    void retain(String name);

    /** Undoes one {@link #retain}. */
    void release(String name);

    /** Whether cmand has confirmed that this node holds state, and has armed its watchdog if there is one. */
    boolean isStateHeld();
}
