package org.quorate.postgres.core.fact;

import java.time.Duration;

/**
 * The latest results of what the supervisor tries before a failover needs it.
 *
 * @param fileFault why a server could not start with the administrator's files; else empty
 * @param ownLogin  why the supervisor could not open a new connection; else empty
 * @param diskWait  for how long a write to the data directory or to pg_wal has not succeeded
 */
public record Trials(String fileFault, String ownLogin, LoginReport logins, Duration diskWait) {
    /** Nothing has failed. */
    public static final Trials NONE = new Trials("", "", LoginReport.NONE, Duration.ZERO);
}
