package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.systemtest.postgres.PostgresNodes.Outcome;

/** The directories and programs that the agent needs. Each node's own directory belongs to the database's user. */
@Tag("installed")
class PostgresPathsTest extends OnPostgresNodes {
    @Test
    void rootGivesNothingAwayAlongALinkOfTheUser() throws IOException {
        create(1, "on");
        cluster.sh("mkdir -p system/empty");
        a.asOwner("ln -s ../system parent && ln -s ../system/empty empty && ln -s ../system/missing missing");

        for (String attribute : List.of("data", "wal_directory")) {
            for (String path : List.of("empty", "missing", "parent/empty", "parent/missing/deeper")) {
                var outcome = a.call("start", Map.of(attribute, a.root + "/" + path));
                assertThat(outcome.status()).as(attribute + "=" + path).isEqualTo(1);
                assertThat(outcome.out()).contains("cannot give " + a.root + "/" + path + " to postgres");
            }
        }
        cluster.sh(". usr/share/cluster/postgres-shellfuncs; owner=postgres data=" + a.root + "/parent/empty;"
                + " ! serve_rewinding yes");
        assertThat(cluster.sh("find system -mindepth 1 -printf '%P %u\\n'")).isEqualTo("empty root");

        cluster.sh("install -d -o postgres system/missing");
        assertThat(a.call("start", Map.of("data", a.root + "/missing", "wal_directory", folder + "/system/empty"))
                .status()).as("a link to the user's own directory, and a path of root's").isZero();
        assertThat(cluster.sh("stat -c '%U %a' system/*").lines()).containsOnly("postgres 700");
    }

    @Test
    void readyNamesWhatIsMissingAndChangesNothing() throws IOException {
        create(2, "on");
        assertThat(List.of(a, b)).allSatisfy(node ->
                assertThat(node.call("ready", Map.of("bindir", ""))).isEqualTo(new Outcome(0, "")));

        a.asOwner("echo 99 > data/PG_VERSION");
        assertThat(a.call("ready", Map.of("bindir", "", "user", "absent", "config_file", "/absent.conf")))
                .isEqualTo(new Outcome(5, """
                        lacks user absent
                        lacks program /usr/lib/postgresql/99/bin/postgres
                        lacks /absent.conf
                        """));
        assertThat(a.root.resolve("run/quorate-postgres")).doesNotExist();
    }
}
