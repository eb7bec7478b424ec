package org.quorate.postgres.server;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.quorate.postgres.core.archive.Archiver;
import org.quorate.postgres.core.fact.Session;
import org.quorate.postgres.core.fact.Standbys;
import org.quorate.postgres.core.fact.Upkeep;
import org.quorate.postgres.host.Resource;

/** The supervisor's questions and orders to a server of this major version. */
record Queries(Sql sql, int version) {
    /** The first version that copies logical slots to its standbys. */
    private static final int SYNCS_SLOTS = 17;

    private static final String SENDING = """
            select pg_current_wal_flush_lsn() - '0/0', current_setting('synchronous_standby_names')""";
    private static final String SENDERS = """
            select application_name, state = 'streaming', sync_priority > 0, flush_lsn - '0/0', replay_lsn - '0/0',
                flush_lsn > pg_current_wal_flush_lsn()
            from pg_stat_replication where state in ('catchup', 'streaming') and usename =\s""";
    private static final String REPLAY = """
            select pg_last_wal_receive_lsn() - '0/0', pg_last_wal_replay_lsn() - '0/0',
                (select wait_event from pg_stat_activity where backend_type = 'startup'), pg_is_wal_replay_paused(),
                current_setting('primary_conninfo') <> ''""";
    /** A receiver that is at work has no wait event. The last line leaves out a copy that is ahead of its source. */
    private static final String RECEIVING = """
            select count(*) > 0 from pg_stat_wal_receiver join pg_stat_activity using (pid)
            where status = 'streaming' and coalesce(wait_event, 'WalReceiverMain') = 'WalReceiverMain'
                and greatest(receive_start_lsn, latest_end_lsn) >= pg_last_wal_replay_lsn()""";
    private static final String FILES = """
            select concat(lower(name)), concat(setting), concat(sourcefile), sourceline, concat(error)
            from pg_file_settings
            where concat(sourcefile) !~ '/quorate-postgres/[^/]+/work/(postgresql|base|listen)[.]conf$'
                or name is null order by seqno""";
    /** It goes by the files, so it needs no reload. A setting that was removed from them is named only in the error. */
    private static final String PENDING = """
            select distinct s.name, s.setting from pg_file_settings f join pg_settings s
                on lower(s.name) = lower(coalesce(f.name, split_part(f.error, '"', 2)))
            where f.error is not null and s.context = 'postmaster'
                and not (s.name = 'hba_file' and s.setting ~ '/quorate-postgres/')""";
    private static final String WORK = """
            , reset_val not in ('off', 'local'),
                exists (select from pg_stat_activity where wait_event ~* '^wal(write|sync|init.*|insert|bufmapping)$'),
                upper(current_setting('archive_mode')), concat(last_archived_wal),
                case when last_failed_time > coalesce(last_archived_time, '-infinity') then last_failed_wal else '' end
            from pg_settings, pg_stat_archiver where name = 'synchronous_commit'""";
    /** It reads only the names in pg_wal, which a stalled disk does not hold up. */
    private static final String RETENTION = """
            select (select count(*) from pg_ls_dir('pg_wal') file where length(file) = 24),
                pg_size_bytes(current_setting('wal_segment_size')), max(pg_size_bytes(setting)), bool_or(applied)
            from pg_file_settings where name = 'max_slot_wal_keep_size'
                and sourcefile ~ '/quorate-postgres/[^/]+/work/base[.]conf$'""";
    /** A replica connects again at once, so its slot is free only for a moment. */
    private static final int DROP_ATTEMPTS = 200;
    private static final Duration DROP_PAUSE = Duration.ofMillis(2);
    private static final String OBJECT_IN_USE = "55006";
    /** The functions that pg_rewind calls. */
    private static final List<String> FUNCTIONS = List.of("pg_ls_dir(text, boolean, boolean)",
            "pg_stat_file(text, boolean)", "pg_read_binary_file(text)",
            "pg_read_binary_file(text, bigint, bigint, boolean)");

    FileSettings files() throws SQLException {
        var lines = fileLines();
        var running = new TreeMap<String, String>();
        sql.rows(PENDING, row -> running.put(row.getString(1), row.getString(2)));
        running.keySet().removeIf(ServerConfig::isFixed);
        return new FileSettings(lines, running);
    }

    List<FileSettings.Line> fileLines() throws SQLException {
        return sql.rows(FILES, row -> new FileSettings.Line(row.getString(1), row.getString(2), row.getString(3),
                row.getInt(4), row.getString(5)));
    }

    /** The values in force of the settings that only a restart changes. */
    Map<String, String> startSettings() throws SQLException {
        var values = new TreeMap<String, String>();
        sql.rows("select lower(name), setting from pg_settings where context = 'postmaster'",
                row -> values.put(row.getString(1), row.getString(2)));
        return values;
    }

    Session sending(Optional<Upkeep> upkeep) throws SQLException {
        var head = sql.row(SENDING, row -> Map.entry(row.getLong(1), Standbys.parse(row.getString(2))));
        return new Session(head.getKey(), head.getValue(), sql.rows(SENDERS + Sql.literal(Resource.ROLE), row ->
                new Session.Sender(row.getString(1), row.getBoolean(2), row.getBoolean(3), row.getLong(4),
                        row.getLong(5), row.getBoolean(6))), Session.Replay.NONE, upkeep);
    }

    /** Its activity is {@code EXHAUSTED} whenever it pauses without a source; the caller must make sure of that. */
    Session.Replay replay() throws SQLException {
        return sql.row(REPLAY, row -> new Session.Replay(row.getLong(1), row.getLong(2),
                switch (String.valueOf(row.getString(3))) {
                    case "RecoveryRetrieveRetryInterval" ->
                            row.getBoolean(5) ? Session.Activity.WAITING : Session.Activity.EXHAUSTED;
                    case "RecoveryWalStream" -> Session.Activity.WAITING;
                    default -> Session.Activity.WORKING;
                }, row.getBoolean(4), row.getBoolean(5)));
    }

    /** Whether the WAL receiver streams, even if its source has had nothing new to send. */
    boolean receives() throws SQLException {
        return sql.row(RECEIVING, row -> row.getBoolean(1));
    }

    /**
     * The slots and settings.
     *
     * @param limits the values below which the server cannot go on
     */
    Upkeep upkeep(boolean roleCurrent, FileSettings files, SortedMap<String, Long> limits) throws SQLException {
        String below = limits.entrySet().stream().map(limit -> " or current_setting('" + limit.getKey() + "')::int < "
                + limit.getValue()).collect(Collectors.joining());
        var slots = slots();
        var retention = sql.row(RETENTION, row -> new Upkeep.Retention(row.getLong(1) * row.getLong(2), row.getLong(2),
                row.getLong(3), row.getBoolean(4)));
        return sql.row("select false" + below + WORK, row -> new Upkeep(slots, roleCurrent, files.common(),
                files.mistake(), List.copyOf(files.running().keySet()), row.getBoolean(1), row.getBoolean(2),
                row.getBoolean(3),
                new Archiver(Archiver.Mode.valueOf(row.getString(4)), row.getString(5), row.getString(6))))
                .with(retention);
    }

    private List<Upkeep.Slot> slots() throws SQLException {
        String logical = version < SYNCS_SLOTS ? "" : " when synced then 'SYNCED' when failover then 'FAILOVER'";
        String lost = "wal_status = 'lost'" + (version < SYNCS_SLOTS ? "" : " or invalidation_reason is not null");
        return sql.rows("select slot_name, case when slot_type = 'physical' then 'PHYSICAL'" + logical
                + " else 'LOGICAL' end, active, restart_lsn - '0/0', " + lost
                + " from pg_replication_slots where not temporary order by 1", row -> new Upkeep.Slot(row.getString(1),
                        Upkeep.Kind.valueOf(row.getString(2)), row.getBoolean(3), row.getLong(4), row.getBoolean(5)));
    }

    void giveUpSlot(String name) throws SQLException {
        for (int attempt = 1;; attempt++) {
            try {
                call("pg_drop_replication_slot", Sql.literal(name));
                return;
            } catch (SQLException failure) {
                if (!OBJECT_IN_USE.equals(failure.getSQLState()) || attempt == DROP_ATTEMPTS) {
                    throw failure;
                }
                sql.run("select pg_terminate_backend(active_pid) from pg_replication_slots where slot_name = "
                        + Sql.literal(name));
                LockSupport.parkNanos(DROP_PAUSE.toNanos());
            }
        }
    }

    /** When the session last read the configuration files. */
    String loadTime() throws SQLException {
        return sql.row("select pg_conf_load_time()::text", row -> row.getString(1));
    }

    /** The role's verifier, if it has one. */
    Optional<String> verifier() throws SQLException {
        return sql.rows("select rolpassword from pg_authid where rolpassword is not null and rolname = "
                + Sql.literal(Resource.ROLE), row -> row.getString(1)).stream().findFirst();
    }

    /** Whether the role has all that {@link #ensureRole} gives it, apart from the password. */
    boolean roleHasRights() throws SQLException {
        return !sql.rows("select from pg_roles where rolcanlogin and rolreplication and rolconnlimit < 0"
                + " and coalesce(rolvaliduntil, 'infinity') = 'infinity'"
                + " and has_database_privilege(oid, 'postgres', 'connect')" + FUNCTIONS.stream()
                        .map(function -> " and has_function_privilege(oid, '" + function + "', 'execute')")
                        .collect(Collectors.joining()) + " and rolname = " + Sql.literal(Resource.ROLE), _ -> 0)
                        .isEmpty();
    }

    /** The role for streaming, pg_basebackup and pg_rewind. */
    void ensureRole(String verifier) throws SQLException {
        boolean exists = !sql.rows("select from pg_roles where rolname = " + Sql.literal(Resource.ROLE), _ -> 0)
                .isEmpty();
        sql.run((exists ? "alter" : "create") + " role " + Resource.ROLE + " login replication password "
                + Sql.literal(verifier) + " connection limit -1 valid until 'infinity'; grant execute on function "
                + String.join(", ", FUNCTIONS) + " to " + Resource.ROLE + "; grant connect on database postgres to "
                + Resource.ROLE);
    }

    void call(String function, String... arguments) throws SQLException {
        sql.run("select " + function + "(" + String.join(", ", arguments) + ")");
    }
}
