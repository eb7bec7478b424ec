package org.quorate.postgres.core;

import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Session;

/** The promotion scores. rgmanager promotes the highest, and none below 0. */
final class Scores {
    /** Pacemaker's -INFINITY, which {@code quorate check} takes for a choice and not for a fault. */
    static final long NEVER = -1_000_000;
    static final long UNFIT = -1;
    /** The last primary, while it recovers from a crash. Any member is ready sooner. */
    static final long RECOVERING = 1;
    /** A member that does not know where its WAL ends. */
    static final long REPLAYING = 2;
    /** The last primary, after its crash recovery. What crashed it may still be there. */
    static final long RECOVERED = 99;
    /** A member whose promotion would lock a node out, or lose a slot. */
    static final long IMPAIRED = 100;
    static final long MEMBER = 1000;
    static final long PRIMARY = 1001;
    static final long FORCED = 2000;

    private static final long BYTES_A_POINT = 64 << 20;

    private Scores() {}

    /** A member that has more to replay takes longer to promote. */
    static long ofMember(Server server, boolean impaired) {
        long backlog = server.session().map(Session::replay).map(replay -> replay.received() - replay.replayed())
                .orElse(0L);
        return impaired ? IMPAIRED : Math.clamp(MEMBER - backlog / BYTES_A_POINT, IMPAIRED + 1, MEMBER);
    }

    /** For the last primary after a crash. If commits do not wait, only that node has them all. */
    static long afterCrash(Options options, boolean recovered) {
        return options.synchronous() == Options.Synchronous.OFF ? PRIMARY : recovered ? RECOVERED : RECOVERING;
    }
}
