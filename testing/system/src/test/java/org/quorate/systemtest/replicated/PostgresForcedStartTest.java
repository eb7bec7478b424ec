package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.replicated.PostgresRecipe.sql;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Violations;

/** Two nodes, of which one is forced to start with old data while the other is off. */
@Tag("installed")
@Tag("nightly")
@Tag("part-forced")
class PostgresForcedStartTest {
    private static final List<Integer> PAIR = List.of(1, 2);
    private static final String START = "quorate service start db node%d --old-data";
    private static final String FORCE = START + " --override data-loss";

    private Nodes nodes;

    private enum Boot { TOGETHER, FORCED_NODE_LATE, OVERRULED_NODE_LATE }

    /** Node 1 restarts alone, so its stored values are of a later era than any that node 2 knows. */
    @ParameterizedTest
    @EnumSource
    void overruledNodeLosesWhenBothReturn(Boot order, @TempDir Path folder) throws IOException {
        try (var _ = bootPair(folder, "postgres-forced-" + order)) {
            commitOnNode1Alone();
            bootOnly(1);
            commit(1, 2);
            forceNode2();

            bootBoth(order);

            commit(2, 4);
            assertKept(2, "3", "4");
            nodes.awaitCheck(2, "is kept, because it may have acknowledged commits");
            assertThat(words(2, "quorate service move db node1"))
                    .containsPattern("the agent on node1 says: .* is kept");
        }
    }

    private void bootBoth(Boot order) {
        if (order == Boot.TOGETHER) {
            bootOnly(1, 2);
            return;
        }
        int late = order == Boot.FORCED_NODE_LATE ? 2 : 1;
        nodes.sh(2, late == 2 ? "chmod -x /etc/init.d/rgmanager; sync -f /etc/init.d" : "true");
        bootOnly(3 - late);
        nodes.await("its cmand", () -> nodes.run(3 - late, "cman_tool status").success());
        nodes.blade(late).powerOn();
        if (late == 2) {
            awaitWords(1, "quorate service why db", "node2 may have newer data");
            assertThat(words(2, START.formatted(2))).contains("does not know the instances of service:db yet");
            nodes.sh(2, "chmod +x /etc/init.d/rgmanager; /etc/init.d/rgmanager start");
        }
    }

    @Test
    void overruledNodeThatGoesOnIsARival(@TempDir Path folder) throws IOException {
        try (var _ = bootPair(folder, "postgres-rivals")) {
            commitOnNode1Alone();
            var alone = Instant.now();
            forceNode2();
            awaitDate(2, alone);
            bootOnly(1);
            commit(1, 4);

            nodes.blade(2).powerOn();

            awaitWords(1, "quorate check -t 20", "CRITICAL.*node2 has gone on with its own data.*forced start at");
            assertThat(words(1, START.formatted(2) + " --force")).contains("stop that service first");
            // The order warns that it cannot be stored yet.
            nodes.run(1, "quorate service stop db");
            String preview = nodes.sh(1, FORCE.formatted(2));
            System.out.println(preview);
            PAIR.forEach(node -> assertThat(preview).containsPattern("The copy on node" + node
                    + ": has gone on separately since .*still changing at 2"));
            commit(2, 5);
            assertKept(2, "3", "5");
        }
    }

    /** The replica has stored that the primary no longer counts on it. */
    @Test
    void copyThatKnowsItLacksCommitsNeedsTheAgentsOwnOrder(@TempDir Path folder) throws IOException {
        try (var _ = bootPair(folder, "postgres-no-member")) {
            PostgresRecipe.setUp(nodes);
            String receiver = sql(nodes, 2, "select pid from pg_stat_wal_receiver");
            nodes.sh(2, "kill -s STOP " + receiver);
            commit(1, 1);
            nodes.blade(1).powerOff();
            nodes.sh(2, "kill -s CONT " + receiver);
            awaitWords(2, START.formatted(2), "The copy on node2: may lack commits; [^.]*last commit at");

            for (String command : List.of(START, FORCE)) {
                assertThat(nodes.run(2, command.formatted(2)).err()).doesNotContain("--override")
                        .contains("nothing was changed", "'quorate postgres promote db node2'");
            }
            assertThat(words(2, "quorate status")).contains("the score -1 (may lack commits; waiting for node1)");

            nodes.sh(2, "quorate postgres promote db node2 --override data-loss");
            commit(2, 2);
        }
    }

    private Nodes bootPair(Path folder, String name) throws IOException {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster");
        nodes = Nodes.pair(folder, name);
        return nodes;
    }

    private void commitOnNode1Alone() throws IOException {
        PostgresRecipe.setUp(nodes);
        nodes.update(" post_join_delay=\"20\"", "");
        nodes.await("the date of node1's copy", () -> words(2, "cat /var/lib/cluster/rgmanager.attributes")
                .matches(".* primary 20.*"));
        nodes.blade(2).powerOff();
        commit(1, 1);
    }

    private void forceNode2() {
        bootOnly(2);
        awaitWords(2, START.formatted(2),
                "The copy on node2: [^.]*last commit at 2\\S+; this data and its record may be outdated");
        String preview = nodes.sh(2, FORCE.formatted(2));
        System.out.println(preview);
        assertThat(preview).contains("service:db: it gets a primary on node2")
                .containsPattern("The copy on node1: .*still changing at 2\\S+; it may have later writes");
        commit(2, 3);
    }

    private void awaitDate(int node, Instant since) {
        nodes.await("the time of its writes", () -> nodes.run(node,
                "grep -aoE '20[0-9-]{8}T[0-9:]{8}Z' /var/lib/cluster/rgmanager.attributes").out().lines()
                .map(Instant::parse).anyMatch(since::isBefore));
    }

    private void awaitWords(int node, String command, String regex) {
        nodes.await(regex, () -> words(node, command).matches(".*" + regex + ".*"));
    }

    private void bootOnly(int... some) {
        PAIR.forEach(node -> nodes.blade(node).powerOff());
        for (int node : some) {
            nodes.blade(node).powerOn();
        }
    }

    private void commit(int node, int number) {
        nodes.await("a commit on node" + node, () -> nodes.run(node, "cd /; timeout 10 setpriv --reuid postgres psql"
                + " -Xc 'insert into t values (" + number + ")'").success());
    }

    private void assertKept(int node, String... numbers) {
        var rows = sql(nodes, node, "table t").lines().toList();
        Violations.assertNone(rows.containsAll(List.of(numbers)) ? List.of()
                : List.of("acknowledged commits are lost: node" + node + " has only " + rows));
    }

    /** A command's output on one line. */
    private String words(int node, String command) {
        return nodes.run(node, command + " 2>&1").out().replaceAll("\\s+", " ");
    }
}
