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
    private static final String WAIT = "node1 may have newer data";

    @Test
    void theReturningNodesLoseNoCommit(@TempDir Path folder) throws IOException {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster");
        try (var nodes = new Nodes(folder, "postgres-override")) {
            PostgresRecipe.setUp(nodes);
            nodes.update(" post_join_delay=\"20\"", "");
            leaveNode1OutOfTheKeepers(nodes);
            goOnWithNode1(nodes);
            try (var commits = new Commits(nodes)) {
                commits.pauseDuring(() -> { });
                nodes.sh(1, "touch /run/same-boot; chmod -x /etc/init.d/rgmanager; sync -f /etc/init.d");

                nodes.blade(1).links(Links.NONE);
                OTHERS.forEach(node -> nodes.blade(node).powerOn());

                nodes.await("the wait for node1", () -> words(nodes, 3, "quorate status")
                        .contains("it has power, so its fencing waits"));
                assertThat(words(nodes, 3, "quorate status")).as("no confirmation while it has power")
                        .contains("quorate node fence node1, or cut its power and run quorate fence confirm node1")
                        .containsOnlyOnce("fence confirm");
                nodes.sh(1, "test -e /run/same-boot");

                nodes.sh(3, "quorate node fence node1 --force");
                nodes.await("two replicas", () -> OTHERS.stream()
                        .allMatch(node -> Nodes.shows(nodes.run(2, "clustat").out(), node, "replica")));
                assertThat(words(nodes, 2, "quorate service why db")).contains(WAIT);

                nodes.blade(1).links(Links.BOTH);
                nodes.await("node1's cmand", () -> words(nodes, 2, "cman_tool status").contains("Nodes: 3 "));
                assertThat(words(nodes, 2, "quorate service why db")).as("before node1's rgmanager").contains(WAIT);

                nodes.sh(1, "chmod +x /etc/init.d/rgmanager; /etc/init.d/fenced start; /etc/init.d/rgmanager start");
                assertThat(nodes.awaitReplicas(SYNCHRONOUS)).isEqualTo(1);
                commits.assertNoneLost();
            }
        }
    }

    /** The others' stored values then give no reason to wait for node1, whose data is as new as theirs. */
    private static void leaveNode1OutOfTheKeepers(Nodes nodes) {
        nodes.sh(1, "clusvcadm -d db; /etc/init.d/rgmanager stop");
        // An order is answered only once the new keepers have stored it.
        nodes.sh(2, "clusvcadm -Z db; clusvcadm -U db");
    }

    private static void goOnWithNode1(Nodes nodes) {
        OTHERS.forEach(node -> nodes.blade(node).powerOff());
        nodes.await("the loss of quorum", () -> words(nodes, 1, "cman_tool status")
                .matches(".*Nodes: 1 .*Activity blocked.*"));
        nodes.sh(1, "cman_tool expected -e 1; /etc/init.d/rgmanager start");
        nodes.await("the forced start", () -> nodes.run(1, "quorate service start db node1 --old-data --force")
                .success());
    }

    /** A command's output on one line. */
    private static String words(Nodes nodes, int node, String command) {
        return nodes.run(node, command).out().replaceAll("\\s+", " ");
    }
}
