package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.replicated.PostgresRecipe.SYNCHRONOUS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Links;
import org.quorate.systemtest.kit.Needs;

/** One node of three goes on by an override and takes commits. The other two then boot without a link to it. */
@Tag("installed")
@Tag("nightly")
@Tag("part-replicated")
class PostgresOverrideTest {
    private static final List<Integer> OTHERS = List.of(2, 3);

    @Test
    void theReturningNodesLoseNoCommit(@TempDir Path folder) throws IOException {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster");
        try (var nodes = new Nodes(folder, "postgres-override")) {
            PostgresRecipe.setUp(nodes);
            nodes.update(" post_join_delay=\"20\"", "");
            try (var commits = new Commits(nodes)) {
                commits.pauseDuring(() -> goOnWithNode1(nodes));
                var boot = nodes.sh(1, "touch /run/same-boot; ls /run/same-boot");

                nodes.blade(1).links(Links.NONE);
                OTHERS.forEach(node -> nodes.blade(node).powerOn());

                nodes.await("the wait for node1", () -> words(nodes, 3, "quorate status")
                        .contains("it has power, so it may be booting"));
                assertThat(nodes.sh(1, "ls /run/same-boot")).isEqualTo(boot);

                nodes.sh(3, "quorate node fence node1 --force");
                nodes.await("two replicas that wait", () -> words(nodes, 2, "quorate service why db")
                        .contains("node1 may have newer data"));

                nodes.blade(1).links(Links.BOTH);
                assertThat(nodes.awaitReplicas(SYNCHRONOUS)).isEqualTo(1);
                commits.assertNoneLost();
            }
        }
    }

    private static void goOnWithNode1(Nodes nodes) {
        OTHERS.forEach(node -> nodes.blade(node).powerOff());
        nodes.await("the loss of quorum", () -> words(nodes, 1, "cman_tool status")
                .matches(".*Nodes: 1 .*Activity blocked.*"));
        nodes.sh(1, "cman_tool expected -e 1");
        nodes.await("the wait for the others' data", () -> words(nodes, 1, "quorate service why db")
                .contains("may have newer data"));
        nodes.await("the forced start", () -> nodes.run(1, "quorate service start db node1 --old-data --force")
                .success());
    }

    /** A command's output on one line. */
    private static String words(Nodes nodes, int node, String command) {
        return nodes.run(node, command).out().replaceAll("\\s+", " ");
    }
}
