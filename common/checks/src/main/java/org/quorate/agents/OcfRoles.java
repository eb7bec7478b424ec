package org.quorate.agents;

import java.util.Set;

/**
 * Whether an OCF agent works as a plain resource, which is never promoted. Metadata shows only that an agent has roles,
 * so the agents that we know are listed.
 */
public enum OcfRoles {
    /** It has no roles, or does without. */
    UNNEEDED,
    /** It can promote, and we do not know the agent. */
    UNKNOWN,
    /** It starts as a replica, and serves only once it is promoted. */
    NEEDED;

    /** Why an agent that needs roles is not used, and what to do. */
    public static final String REFUSAL = "it serves only after a promotion, and only an instance is promoted";
    /** See {@link #REFUSAL}. */
    public static final String REMEDY = "put it beside a <primary> in a service with instances=\"all\"";

    private static final Set<String> OPTIONAL_IN = Set.of("SAPInstance", "db2", "mysql", "pgsql");
    private static final Set<String> NEEDED_BY = Set.of("Stateful", "conntrackd", "drbd", "galera", "mariadb",
            "mpathpersist", "pgsqlms", "rabbitmq-server-ha", "redis", "sg_persist");

    /** Judges by the name in the agent's metadata, and by whether that has the action {@code promote}. */
    static OcfRoles of(String name, boolean promotes) {
        if (!promotes || OPTIONAL_IN.contains(name)) {
            return UNNEEDED;
        }
        return NEEDED_BY.contains(name) ? NEEDED : UNKNOWN;
    }
}
