package org.quorate.conga.access;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import org.quorate.conga.security.Permission;

/** A set of permissions, granted for one cluster or for all. Every role can view. */
public enum Role {
    VIEWER,
    PLANNER(Permission.EDIT),
    SERVICE_OPERATOR(Permission.SERVICE),
    OPERATOR(Permission.SERVICE, Permission.NODE, Permission.LOGS),
    FENCE_OPERATOR(Permission.SERVICE, Permission.NODE, Permission.LOGS, Permission.FENCE),
    CONFIGURATOR(Permission.EDIT, Permission.APPLY),
    CLUSTER_ADMIN(Permission.EDIT, Permission.APPLY, Permission.SERVICE, Permission.NODE, Permission.LOGS,
            Permission.FENCE, Permission.MEMBERSHIP, Permission.FORGET, Permission.PURGE, Permission.CREATE),
    CONSOLE_ADMIN(Permission.values());

    private final Set<Permission> permissions;

    Role(Permission... more) {
        permissions = Collections.unmodifiableSet(EnumSet.of(Permission.VIEW, more));
    }

    Set<Permission> permissions() {
        return permissions;
    }
}
