package org.quorate.rgmanager.core.tree;

/** What a use of a resource has to do with the primary of a service. */
public enum Role {
    /** Nothing. */
    PLAIN,
    /** It is part of an instance, and is promoted on the primary. Its check also tells whether it is. */
    REPLICA,
    /** It stands for such a resource in the tree of the primary: its start is a promotion, its stop a demotion. */
    PROMOTION
}
