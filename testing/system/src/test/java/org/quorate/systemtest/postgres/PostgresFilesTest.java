package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.testing.Loopback;

/** Mistakes in the configuration files, and the settings of cluster.conf. */
@Tag("installed")
@Tag("nightly")
@Tag("part-upkeep")
class PostgresFilesTest extends OnPostgresNodes {
    @ParameterizedTest
    @MethodSource("versions")
    void aFailoverAndAColdStartSucceedWithBrokenFiles(Path programs) throws IOException {
        create(programs, 2, "on").form();
        for (var node : List.of(a, b)) {
            node.configure("work_mem = 7MB");
            node.sql("select pg_reload_conf()");
            assertThat(node.sql("show work_mem")).as("without a check").isEqualTo("7MB");
        }
        cluster.check();
        for (var node : List.of(a, b)) {
            node.configure("log_min_duration = 500");
            node.asOwner("echo 'host all all 10.0.0.1 md5' >> data/pg_hba.conf");
        }
        a.cutPower();
        cluster.promote(b);
        b.sql("insert into t values (1)");

        a.succeeds("start");
        cluster.checkUntil(() -> a.rows().equals("1") && a.note().startsWith("correct"));
        assertThat(a.sql("show work_mem")).isEqualTo("7MB");
        assertThat(a.note()).contains("log_min_duration", a.root + "/postgresql.conf");

        cluster.sh("sed -i 's/^log_min_duration.*/work_mem = 9MB/' */postgresql.conf");
        awaitNote(a, a.data + "/pg_hba.conf");
        cluster.sh("sed -i 's,10.0.0.1 md5,10.0.0.1/32 reject,' */data/pg_hba.conf");
        awaitWell(a, b);
        cluster.check();
        assertThat(a.sql("select current_setting('work_mem') from pg_hba_file_rules where address = '10.0.0.1'"))
                .isEqualTo("9MB");
    }

    @ParameterizedTest
    @MethodSource("versions")
    void eachKindOfMistakeIsNamedAndSurvivesARestart(Path programs) throws IOException {
        create(programs, 2, "on").form();
        cluster.sh("cp " + b.root + "/postgresql.conf good");
        for (String mistake : List.of("work_mem = 64mb|64mb", "shared_preload_libraries = 'typo'|typo",
                "ssl = on|server.crt", "include 'gone.conf'|gone.conf", "wal_level = minimal|wal_level")) {
            var parts = mistake.split("\\|", 2);
            b.configure(parts[0]);
            awaitNote(b, parts[1]);
            b.restart();
            cluster.checkUntil(() -> !b.lag().isEmpty() && b.note().contains(parts[1]));
            cluster.sh("cp good " + b.root + "/postgresql.conf");
            awaitWell(a, b);
        }
    }

    @Test
    void aValueOfAlterSystemThatOnlyAStartRefusesIsPutAside() throws IOException {
        create(2, "on").form();
        b.sql("alter system set work_mem = '5MB'");
        b.sql("alter system set unix_socket_directories = '/nowhere'");
        cluster.check();

        b.restart();

        awaitNote(b, "postgresql.auto.conf.rejected");
        assertThat(b.data.resolve("postgresql.auto.conf.rejected")).content().contains("/nowhere");
        assertThat(b.sql("show work_mem")).isEqualTo("5MB");
    }

    @ParameterizedTest
    @MethodSource("versions")
    void settingsAndRulesOfClusterConfAreTriedAndApplied(Path programs) throws IOException {
        create(programs, 1, "on").form();
        assertThat(ready("settings", "work_mem=64mb")).startsWith("lacks valid configuration").contains("64mb");
        assertThat(ready("hba", "host all all 10.0.0.1 md5")).startsWith("lacks valid configuration")
                .contains("IP mask");
        assertThat(ready("hba", "local all all md5")).startsWith("lacks rule that lets the cluster log in");
        assertThat(ready("hba", "local all postgres peer; local all all md5")).isEmpty();
        assertThat(ready("settings", "hot_standby=off")).startsWith("lacks use for hot_standby");
        assertThat(ready("settings", "work_mem=6MB; shared_buffers=8192kB")).isEmpty();
        assertThat(ready("settings", "shared_buffers=9MB")).isEqualTo("restart shared_buffers");

        cluster.attributes.put("settings", "work_mem=6MB; my.text='a;\\\\ $HOME \"é\"'");
        cluster.attributes.put("hba", "host all postgres 127.0.0.0/8 trust");
        a.succeeds("reconfig");

        assertThat(cluster.sh("psql -XAtw -U postgres -h " + a.name + " -p " + Loopback.PORT + " -c 'show my.text'"))
                .isEqualTo("a;\\ $HOME \"é\"");
        a.sql("alter system set work_mem = '5MB'");
        assertThat(ready("settings", "work_mem=7MB")).startsWith("note ALTER SYSTEM overrides work_mem");
    }

    private String ready(String attribute, String value) {
        return a.call("ready", Map.of(attribute, value)).out().strip();
    }

    @Test
    void theServerHasItsEnvironmentAndItsOwnTimeoutForSubscribers() throws IOException {
        create(1, "on");
        a.configure("wal_sender_timeout = 5min");
        Files.writeString(a.root.resolve("environment"), "# for the archive\nBUCKET = 'it''s ours' # here\n");
        cluster.form();

        assertThat(a.sql("show wal_sender_timeout")).isEqualTo("5min");
        assertThat(a.sql("create temp table e (v text); copy e from program 'env'; table e").lines())
                .contains("BUCKET=it's ours", "PGDATA=" + a.data, "HOME=/var/lib/postgresql");
    }
}
