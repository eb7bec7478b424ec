package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.BladeReboot;
import org.quorate.systemtest.kit.BladeSsh;
import org.quorate.systemtest.kit.Needs;

/** Drills of three nodes, and then of two, while a client commits. */
@Tag("installed")
@Tag("nightly")
@Tag("part-walks")
class PostgresDrillTest {
    private static final int CONTINUE_ELSEWHERE = 5;

    private Nodes nodes;
    private Commits commits;

    @Test
    void noCommitIsLost(@TempDir Path folder) throws IOException {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster", "/usr/sbin/sshd");
        try (var started = new Nodes(folder, "postgres-drill")) {
            nodes = started;
            PostgresRecipe.setUp(nodes);
            Nodes.ALL.forEach(node -> nodes.sh(node, BladeSsh.ENABLE + "\n" + BladeReboot.MAKE_ORDERLY));
            try (var client = new Commits(nodes)) {
                commits = client;
                nodes.awaitCheck(1, "OK:");
                // A switchover loses nothing of an asynchronous client either, so the drill cannot find one.
                PostgresRecipe.sql(nodes, 1, "create database hasty");
                PostgresRecipe.sql(nodes, 1, "alter database hasty set synchronous_commit = off");
                nodes.sh(1, "cd / && runuser -u postgres -- psql hasty -c 'create table t as select 7'");
                walk(1, 0, "drill");
                assertThat(nodes.sh(2, "cd / && runuser -u postgres -- psql hasty -Atc 'table t'")).isEqualTo("7");
                walk(1, CONTINUE_ELSEWHERE, "drill --fence");
                walk(2, 0, "drill --fence");
                assertThat(nodes.sh(1, "quorate check -v -t 20"))
                        .doesNotContain("has not run", "has not been the primary", "has been tried");
                assertThat(walk(2, 0, "drill --crash --node node1")).contains("as predicted");

                nodes.sh(1, "quorate node remove node3 --force; quorate service clear db");
                nodes.awaitCheck(1, "OK:");
                walk(1, 0, "drill");
                assertThat(walk(2, 0, "drill --crash --node node1")).contains("db came back on node2, as predicted");
            }
        }
    }

    private String walk(int node, int status, String words) {
        var output = new AtomicReference<Output>();
        var pause = commits.pauseDuring(() -> output.set(nodes.blade(node).run(Duration.ofMinutes(15), "sh", "-c",
                "exec 2>&1; quorate " + words + " --hold 3 --force")));
        System.out.println("# quorate " + words + "\n" + output.get().out() + "the longest pause was " + pause);
        assertThat(output.get().status()).as(output.get().out()).isEqualTo(status);
        commits.assertNoneLost();
        return output.get().out();
    }
}
