package org.quorate.postgres.core.fact;

import java.time.Duration;
import java.util.List;

/**
 * The latest results of what the supervisor tries before a failover needs it.
 *
 * @param fileFault why a server could not start with the administrator's files; else empty
 * @param clientRules the administrator's lines of pg_hba.conf that all nodes should have
 * @param ownLogin  why the supervisor could not open a new connection; else empty
 * @param diskWait  for how long a write to the data directory or to pg_wal has not succeeded
 * @param ports     the requests to {@code role_port}
 */
public record Trials(String fileFault, List<String> clientRules, String ownLogin, LoginReport logins,
        Duration diskWait, LoginReport ports) {
    /** Nothing has failed. */
    public static final Trials NONE = new Trials("", List.of(), "", LoginReport.NONE, Duration.ZERO);

    /** Those of an instance without {@code role_port}. */
    public Trials(String fileFault, List<String> clientRules, String ownLogin, LoginReport logins, Duration diskWait) {
        this(fileFault, clientRules, ownLogin, logins, diskWait, LoginReport.NONE);
    }
}
