package org.quorate.conga.security;

/** The right that a route of the console requires. */
public enum Permission {
    /** Needs no log-in. */
    PUBLIC,
    /** Any user who is logged in. */
    SELF,
    VIEW,
    EDIT,
    APPLY,
    SERVICE,
    NODE,
    FENCE,
    LOGS,
    MEMBERSHIP,
    FORGET,
    /** Delete cluster.conf and the cluster key from machines. */
    PURGE,
    /** Create and import clusters. */
    CREATE,
    AUDIT,
    /** Manage users and their roles. */
    ADMIN;

    /** Whether a write with this permission needs a recently entered password. */
    public boolean needsFreshLogin() {
        return this == FENCE || this == FORGET || this == PURGE || this == ADMIN;
    }
}
