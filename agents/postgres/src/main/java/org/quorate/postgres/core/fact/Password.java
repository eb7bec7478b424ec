package org.quorate.postgres.core.fact;

/** The two passwords that the agent derives for the replication role. The role has one of them at a time. */
public enum Password {
    /** The only one that releases before 0.5.0 know. They sent it in a statement, so others may know it too. */
    FORMER,
    CURRENT
}
