package org.quorate.cman.core.quorum;

/** The reason why members are not quorate, whatever votes they have. */
public enum QuorumWait {
    NONE,
    /** wait_for_all is set, and the nodes have not all been together yet. */
    ALL_NODES,
    /** Absent nodes may be running the cluster, so they have to join or to be off. */
    ABSENT_NODES
}
