package org.quorate.systemtest.replicated;

import static org.quorate.systemtest.replicated.PostgresRecipe.DATA;
import static org.quorate.systemtest.replicated.PostgresRecipe.sql;

import java.util.stream.IntStream;

/** The work by hand in {@link PostgresStormTest}, and its backup. */
record CarelessDba(Nodes nodes) {
    private static final String CONF = "/etc/postgresql/15/main/";
    private static final String AS_POSTGRES = "cd /; setpriv --reuid postgres --regid postgres --init-groups"
            + " /usr/lib/postgresql/15/bin/";
    /** It takes no file twice, like the example in PostgreSQL's manual. */
    private static final String ARCHIVE = """
            listen_addresses = '*'
            archive_mode = on
            archive_command = 'f=/srv/shared/wal/%f; test ! -e $f && gzip -1 < %p > $f.$$ && mv $f.$$ $f'
            restore_command = 'sleep 0.1; test -e /srv/shared/wal/%f && gunzip < /srv/shared/wal/%f > %p'""";

    void setUpArchive() {
        nodes.sh(1, "install -d -o postgres -m 700 /srv/shared/wal /srv/shared/backup");
        Nodes.ALL.forEach(node -> nodes.write(node, CONF + "conf.d/archive.conf", ARCHIVE));
    }

    void backUp() {
        nodes.sh(1, AS_POSTGRES + "pg_basebackup -N -c fast -X none -D /srv/shared/backup");
    }

    /** The rows of the table {@code t} after a restore from that backup and the archive. */
    String restoredRows(int primary) {
        String last = sql(nodes, primary, "select pg_walfile_name(pg_switch_wal())");
        nodes.await("the archive", () -> nodes.run(primary, "pg_ctlcluster 15 main reload; test -e /srv/shared/wal/"
                + last
                + "; ! ls " + DATA + "/pg_wal/archive_status | grep ready").status() == 0);
        nodes.sh(1, "cd /srv/shared/backup; mv standby.signal recovery.signal; echo local all all peer > pg_hba.conf;"
                + " echo \"restore_command = 'gunzip < ../wal/%f > %p'\" > postgresql.conf; " + AS_POSTGRES
                + "pg_ctl -W -D /srv/shared/backup -l /srv/shared/backup/log -o '-F -p 5433 --hot_standby=off' start");
        nodes.await("the restore", () -> nodes.run(1, "pg_isready -p 5433").status() == 0);
        return nodes.sh(1, AS_POSTGRES + "psql -p 5433 -XAtc 'table t'");
    }

    /** Saves mistakes on all nodes, and corrects them after something else has happened. */
    void mistypeDuring(String setting, Runnable event) {
        everywhere("echo \"" + setting + "\" > " + CONF + "conf.d/typo.conf; echo 'host all all 10.0.0.1 md5' >> "
                + CONF
                + "pg_hba.conf");
        nodes.await("the warning", () -> nodes.clustat().contains("correct its configuration"));
        event.run();
        nodes.await("all servers", () -> Nodes.ALL.stream()
                .allMatch(node -> nodes.run(node, "pg_isready").status() == 0));
        everywhere("rm " + CONF + "conf.d/typo.conf; sed -i '/10.0.0.1 md5/d' " + CONF + "pg_hba.conf");
    }

    void breakArchiveDuring(int primary, Runnable event) {
        nodes.sh(primary, "chmod 500 /srv/shared/wal");
        IntStream.range(0, 3).forEach(_ -> sql(nodes, primary, "select pg_switch_wal(); checkpoint"));
        nodes.await("the warning", () -> nodes.clustat().contains("the archiver fails"));
        event.run();
        nodes.sh(primary % Nodes.ALL.size() + 1, "chmod 700 /srv/shared/wal");
    }

    /** As a template does. */
    void replaceAccessRules() {
        everywhere("sed -i /quorate_replication/d " + CONF + "pg_hba.conf; pg_ctlcluster 15 main reload");
    }

    void changeRole(int primary) {
        sql(nodes, primary, "revoke connect on database postgres from public, quorate_replication;"
                + " alter role quorate_replication noreplication password 'rotated'");
    }

    void restartAndPromote(int primary) {
        nodes.sh(primary, "quorate service pause db; pg_ctlcluster 15 main restart; pg_ctlcluster 15 main promote");
        // It reports that the server has failed its check.
        nodes.run(primary, "quorate service resume db");
        awaitOwnServer(primary);
    }

    /** The cluster may take the directory first, so the command can fail. */
    void restart(int node) {
        nodes.run(node, "pg_ctlcluster 15 main restart");
        awaitOwnServer(node);
    }

    private void awaitOwnServer(int node) {
        nodes.await("the cluster's server", () -> nodes.run(node, AS_POSTGRES + "psql -XAtc 'show wal_log_hints'").out()
                .strip().equals("on"));
    }

    private void everywhere(String script) {
        Nodes.ALL.forEach(node -> nodes.sh(node, script));
    }
}
