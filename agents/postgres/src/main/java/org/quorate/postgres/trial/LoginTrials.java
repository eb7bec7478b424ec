package org.quorate.postgres.trial;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.LoginReport;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.host.Failures;
import org.quorate.postgres.host.Programs;
import org.quorate.postgres.host.Resource;

/** Tries the logins that this node needs after a failover. Open connections would hide that they have broken. */
public final class LoginTrials {
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final String APPLICATION = "quorate_trial";
    /** The functions that pg_rewind calls. */
    private static final String REWIND = """
            select from pg_stat_file('PG_VERSION', true), pg_ls_dir('pg_tblspc', true, false),
                pg_read_binary_file('PG_VERSION') whole, pg_read_binary_file('PG_VERSION', 0, 1, true) part""";

    private final Resource resource;
    private final Programs programs;
    /** By the node of the server, this one included. It has only servers that were running at the last check. */
    private final SortedMap<String, LoginTrial> trials = new TreeMap<>();
    /** That of the local server at the last check. */
    private String stamp = "";

    /** A login. */
    public interface Login {
        /** Opens a connection, and closes it. */
        void make() throws IOException;
    }

    /** For this resource. */
    public LoginTrials(Resource resource, Programs programs) {
        this.resource = resource;
        this.programs = programs;
    }

    /** Begins the attempts that are due. The stamp is empty if the supervisor has no connection. */
    public void tend(ClusterView view, String ownStamp, Login own) {
        stamp = ownStamp;
        trials.keySet().retainAll(view.online());
        for (String node : view.online()) {
            boolean local = node.equals(view.self());
            String theirs = local ? stamp : LoginReport.of(view, node).stamp();
            if (stamp.isEmpty() || theirs.isEmpty() || !view.state(node).hasCopy() || !view.hasPrimary()) {
                trials.remove(node);
            } else {
                trials.computeIfAbsent(node, _ -> new LoginTrial(INTERVAL))
                        .tend(theirs, local ? own : () -> logIn(node, view.record()));
            }
        }
    }

    /** By libpq, as a WAL receiver and pg_rewind do. */
    private void logIn(String node, PrimaryRecord record) throws IOException {
        String psql = programs.of(record.version(), "psql");
        String address = resource.address(node, record.port(), APPLICATION);
        try {
            programs.output(psql, "-XqAtw", "-c", "IDENTIFY_SYSTEM", address + " replication=true");
            programs.output(psql, "-XqAtw", "-c", REWIND, address);
        } catch (IOException failure) {
            throw new IOException(Failures.describe(failure).replaceFirst("^psql: .*? failed: +(FATAL: +)?", ""),
                    failure);
        }
    }

    /** Why the supervisor's own login fails; else empty. */
    public String ownFailure(String self) {
        return Optional.ofNullable(trials.get(self)).flatMap(LoginTrial::failure).orElse("");
    }

    /** The results for the other nodes. */
    public LoginReport report(String self) {
        var refusals = new TreeMap<String, String>();
        trials.forEach((node, trial) -> trial.failure().ifPresent(why -> refusals.put(node, why)));
        refusals.remove(self);
        return new LoginReport(stamp, refusals);
    }
}
