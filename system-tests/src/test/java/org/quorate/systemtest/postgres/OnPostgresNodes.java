package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.postgres.PostgresNodes.Node;

/** The base of the tests in this package, each of which has servers of its own. */
abstract class OnPostgresNodes {
    /** Debian's PostgreSQL 15. */
    static final Path DEBIAN = Path.of("/usr/lib/postgresql/15/bin");
    /** The newest version that conda-forge has. */
    static final Path NEWEST = Path.of("/opt/postgresql-newest/bin");

    @TempDir
    Path folder;

    PostgresNodes cluster;
    Node a;
    Node b;
    Node c;

    /** The directory of PostgreSQL's programs. */
    Path programs() {
        return DEBIAN;
    }

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    PostgresNodes create(int count, String synchronous) throws IOException {
        cluster = new PostgresNodes(folder, programs(), count);
        cluster.attributes.put("synchronous", synchronous);
        a = cluster.node(1);
        b = count > 1 ? cluster.node(2) : null;
        c = count > 2 ? cluster.node(3) : null;
        return cluster;
    }

    void assertCannotBePromoted(Node node) {
        cluster.check();
        assertThat(node.score()).isNegative();
        var outcome = node.call("promote", Map.of());
        assertThat(outcome.status()).isEqualTo(1);
        assertThat(outcome.out()).contains("cannot promote");
    }
}
