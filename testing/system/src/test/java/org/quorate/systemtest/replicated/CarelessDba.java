package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.replicated.PostgresRecipe.DATA;
import static org.quorate.systemtest.replicated.PostgresRecipe.sql;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.quorate.systemtest.kit.Page;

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

    /** Sets an editor that gives the service the manual's domain, without this node. A command may follow. */
    String withoutReplica(int node) {
        return editor(conf -> conf.contains("db-nodes") ? conf.replace(entry(node), "")
                : conf.replace("<rm>", "<rm>\n" + domain().replace(entry(node), entry(3)))
                        .replace("<service name=\"db\"", "<service name=\"db\" domain=\"db-nodes\""));
    }

    /** The same to add the node again. */
    String withReplica(int node) {
        return editor(conf -> conf.replace("</failoverdomain>", entry(node) + "</failoverdomain>"));
    }

    private static String domain() {
        try {
            return Page.of(PostgresRecipe.PAGE).blocks("xml").stream()
                    .filter(block -> block.contains("<failoverdomains>")).findFirst().orElseThrow();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static String entry(int node) {
        return "<failoverdomainnode name=\"node" + node + "\"/>";
    }

    private String editor(UnaryOperator<String> edit) {
        nodes.write(1, "/tmp/edited.conf", edit.apply(nodes.sh(1, "cat /etc/cluster/cluster.conf")));
        return "VISUAL='cp /tmp/edited.conf' ";
    }

    /** Takes a replica out of the service until no node has its slot, and perhaps empties it meanwhile. */
    void removeAndAdd(int replica, boolean empties) {
        nodes.sh(1, withoutReplica(replica) + "quorate config edit --force");
        nodes.await("the end of its slots", () -> Nodes.ALL.stream().filter(node -> node != replica).noneMatch(node ->
                sql(nodes, node, "table pg_replication_slots").contains("quorate_node" + replica)));
        if (empties) {
            nodes.sh(replica, "find " + DATA + " -mindepth 1 -delete");
        }
        nodes.sh(1, withReplica(replica) + "quorate config edit --force");
    }

    /** While a replica is down, the others get more WAL than there is room for. They share the site's disk. */
    void fillDisks(int primary) {
        String size = onSite("df -B1 --output=size /run");
        onSite("mount -o remount,size=$(($(df -B1 --output=used /run | tail -n 1) + 900000000)) /run");
        boolean warned = false;
        for (int segment = 0; segment < 40; segment++) {
            sql(nodes, primary, "select pg_switch_wal(), pg_sleep(0.6)");
            warned = warned || nodes.clustat().contains("the slot quorate_node");
        }
        onSite("mount -o remount,size=" + size + " /run");
        assertThat(warned).as("a warning that names the slot").isTrue();
        assertThat(nodes.sh(primary, "cat /var/log/cluster/postgres-main.log")).doesNotContain("No space left");
    }

    /** The site has a /run of its own, which must not be mistaken for the machine's. */
    private String onSite(String script) {
        return nodes.site().client().run(Duration.ofSeconds(30), "sh", "-ec",
                "test \"$(stat -f -c %T /run) $(findmnt -no SOURCE /run | tail -n 1)\" = 'tmpfs site'; " + script)
                .text().strip().lines().reduce("", (_, last) -> last.strip());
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
