package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.quorate.systemtest.kit.Page;

/** The database of docs/postgresql.md, with an empty table for {@link Commits}. */
final class PostgresRecipe {
    static final String PAGE = "postgresql.md";
    /** A replica's row in clustat, after its role. */
    static final String SYNCHRONOUS = " .*\\bsynchronous, lag";
    static final String DATA = "/var/lib/postgresql/15/main";

    private PostgresRecipe() {}

    /** Runs a statement on a node, and returns its result. */
    static String sql(Nodes nodes, int node, String statement) {
        return nodes.sh(node, "cd /; setpriv --reuid postgres psql -XAtqc \"" + statement + "\"");
    }

    /** Follows the page, and waits until node1 is the primary of the others. */
    static void setUp(Nodes nodes) throws IOException {
        setUp(nodes, "");
    }

    /** The same with further attributes of {@code <postgres>}. */
    static void setUp(Nodes nodes, String attributes) throws IOException {
        nodes.awaitBoot();
        for (var command : Page.of(PAGE).section("Setting it up")) {
            var where = command.where().equals("node") ? nodes.all() : List.of(command.node());
            where.stream().filter(nodes.all()::contains).forEach(node -> nodes.sh(node, command.line()));
        }
        nodes.all().forEach(node -> nodes.sh(node,
                "echo 'host all postgres 192.168.96.0/20 trust' >> /etc/postgresql/15/main/pg_hba.conf"));
        nodes.addService(Page.of(PAGE).block("xml").replace("<postgres ", "<postgres " + attributes + " "));
        assertThat(nodes.awaitReplicas(SYNCHRONOUS)).isEqualTo(1);
        nodes.sh(1, "psql -h " + Nodes.ADDRESS + " -U postgres -c 'create table t (i int)'");
    }
}
