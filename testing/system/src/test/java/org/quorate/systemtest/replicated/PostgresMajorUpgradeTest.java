package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.replicated.PostgresRecipe.PAGE;
import static org.quorate.systemtest.replicated.PostgresRecipe.SYNCHRONOUS;
import static org.quorate.systemtest.replicated.PostgresRecipe.sql;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Page;

/**
 * Types the manual's major upgrade. Debian's pgBackRest knows no version after 15, so the archive goes through an
 * upgrade from 15 to 15, which makes a new database system too. {@code -Dquorate.pgbackrest=FILE} names a newer
 * program, which then takes part in the upgrade to the newest version.
 */
@Tag("installed")
@Tag("nightly")
@Tag("part-dba")
class PostgresMajorUpgradeTest {
    private static final String NEWEST = "/opt/postgresql-newest";
    private static final String PGBACKREST = System.getProperty("quorate.pgbackrest", "");
    private static final String SUM = "select count(*), sum(i) from t";

    @Test
    void theDataGoesToTheNewestVersion(@TempDir Path folder) throws IOException {
        Needs.programs("pg_createcluster", NEWEST + "/bin/pg_upgrade");
        try (var nodes = new Nodes(folder, "postgres-major")) {
            PostgresRecipe.setUp(nodes);
            String version = nodes.sh(1, NEWEST + "/bin/postgres -V").replaceFirst("\\D*(\\d+).*", "$1");
            Nodes.ALL.forEach(node -> nodes.sh(node, "ln -s " + NEWEST + " /usr/lib/postgresql/" + version
                    + (PGBACKREST.isEmpty() ? "" : "; cp " + PGBACKREST + " /usr/bin/pgbackrest")));

            upgrade(nodes, !PGBACKREST.isEmpty(), line -> line.replaceAll("\\b18\\b", version));

            assertThat(sql(nodes, 3, "show server_version")).startsWith(version);
        }
    }

    @Test
    void theArchiveGoesOn(@TempDir Path folder) throws IOException {
        Needs.programs("pg_createcluster", "/usr/lib/postgresql/15/bin/pg_upgrade", "pgbackrest");
        try (var nodes = new Nodes(folder, "postgres-major-archive")) {
            PostgresRecipe.setUp(nodes);

            upgrade(nodes, true, line -> line.replaceAll("18([ /])main", "15$1next").replace("/18/", "/15/")
                    .replace(" -- --no-data-checksums", ""));
        }
    }

    private static void upgrade(Nodes nodes, boolean archives, UnaryOperator<String> adapted) throws IOException {
        if (archives) {
            archive(nodes);
        }
        sql(nodes, 1, "insert into t select generate_series(1, 10000); create index on t (i)");

        for (var command : Page.of(PAGE).section("A major upgrade")) {
            if (archives || !command.line().contains("pgbackrest")) {
                (command.where().equals("node") ? Nodes.ALL : List.of(command.node()))
                        .forEach(node -> nodes.sh(node, "exec >&2; set -x; " + adapted.apply(command.line())));
            }
        }

        assertThat(nodes.awaitReplicas(SYNCHRONOUS)).isEqualTo(1);
        sql(nodes, 1, "insert into t values (1)");
        nodes.awaitCheck(1, "OK:");
        nodes.sh(1, "quorate service move db node2");
        assertThat(sql(nodes, 2, SUM)).isEqualTo("10001|50005001");
        if (archives) {
            String backRest = "runuser -u postgres -- pgbackrest --stanza=main ";
            nodes.sh(2, backRest + "check");
            assertThat(nodes.sh(2, backRest + "info")).contains("status: ok", "db (prior)", "db (current)");
        }
    }

    private static void archive(Nodes nodes) throws IOException {
        var recipe = Page.of("recipes/pgbackrest.md");
        for (int node : Nodes.ALL) {
            nodes.write(node, "/etc/pgbackrest.conf", recipe.block("ini"));
            nodes.write(node, "/etc/postgresql/15/main/conf.d/archive.conf", recipe.block("conf"));
        }
        for (String section : List.of("Setting it up", "Taking a backup")) {
            recipe.section(section)
                    .forEach(command -> nodes.sh(1, command.line().replace("restart db", "restart db --in-place")));
        }
    }
}
