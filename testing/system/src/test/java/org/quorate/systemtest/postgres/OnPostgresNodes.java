package org.quorate.systemtest.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.postgres.PostgresNodes.Node;

/** The base of the tests in this package, each of which has servers of its own. */
abstract class OnPostgresNodes {
    /** Debian's PostgreSQL 15. */
    static final Path DEBIAN = Path.of("/usr/lib/postgresql/15/bin");
    /** The first version with failover slots, from conda-forge. */
    static final Path SEVENTEEN = Path.of("/opt/postgresql-17/bin");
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
        return create(programs(), count, synchronous);
    }

    PostgresNodes create(Path programs, int count, String synchronous) throws IOException {
        cluster = new PostgresNodes(folder, programs, count);
        cluster.attributes.put("synchronous", synchronous);
        a = cluster.node(1);
        b = count > 1 ? cluster.node(2) : null;
        c = count > 2 ? cluster.node(3) : null;
        return cluster;
    }

    static Stream<Path> versions() {
        return Stream.of(DEBIAN, SEVENTEEN, NEWEST);
    }

    /** Waits until no instance has a finding. */
    void awaitWell(Node... nodes) {
        cluster.checkUntil(() -> Stream.of(nodes).allMatch(node -> node.attribute("findings").isEmpty()
                && node.score() >= 1000));
    }

    void awaitNote(Node node, String words) {
        cluster.checkUntil(() -> node.note().contains(words));
        System.out.println(node.note());
    }

    void switchOver(Node from, Node to) {
        from.succeeds("demote");
        cluster.promote(to);
    }

    void assertCannotBePromoted(Node node) {
        cluster.check();
        assertThat(node.score()).isNegative();
        var outcome = node.call("promote", Map.of());
        assertThat(outcome.status()).isEqualTo(1);
        assertThat(outcome.out()).contains("cannot promote");
    }
}
