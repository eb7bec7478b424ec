package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.replicated.PostgresRecipe.SYNCHRONOUS;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Output;
import org.quorate.system.Version;
import org.quorate.systemtest.kit.BladeSsh;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Releases;

/** Three nodes of the last release are upgraded one at a time, while a client writes to their database. */
@Tag("installed")
class PostgresUpgradeTest {
    @Test
    void losesNoCommitAndBreaksNoScript(@TempDir Path folder) throws Exception {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster");
        try (var nodes = Nodes.withCopiesOf(Releases.tree(Releases.LAST), folder, "upgrade")) {
            PostgresRecipe.setUp(nodes);
            var before = ScriptedCalls.on(nodes);

            try (var commits = new Commits(nodes)) {
                upgradeUnderLoad(nodes, commits);
                commits.assertNoneLost();
            }

            assertThat(nodes.site().switchedSince(Long.MIN_VALUE)).as("nobody was fenced").isEmpty();
            assertThat(before.brokenBy(ScriptedCalls.on(nodes))).isEmpty();
        }
    }

    /**
     * The last release has no packages here, so the patch unpacks the tree. Before that, today's command follows a
     * patch that the last release has begun.
     */
    @Test
    @Tag("nightly")
    @Tag("part-patches")
    void aPatchUpgradesAllNodesOnceTheFirstHasTheFiles(@TempDir Path folder) throws Exception {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster", "/usr/sbin/sshd");
        try (var nodes = Nodes.withCopiesOf(Releases.tree(Releases.LAST), folder, "upgrade-by-patch")) {
            PostgresRecipe.setUp(nodes);
            Nodes.ALL.forEach(node -> nodes.sh(node, BladeSsh.START));
            nodes.awaitCheck(1, "OK:");
            String old = "quorate node patch --node node3 --force -- 'echo ran >> /srv/shared/old; sleep 3'";
            nodes.sh(1, old + " > /dev/null & until [ -e /srv/shared/old ]; do sleep 0.1; done; kill -s KILL $!");
            install(nodes, 1);
            assertThat(nodes.sh(1, "quorate node patch --continue && cat /srv/shared/old"))
                    .endsWith("All steps have passed.\nran");

            Output.of(Duration.ofMinutes(1), List.of("tar", "-C", Build.TREE.toString(), "-cf",
                    nodes.blade(1).root().orElseThrow() + "/srv/shared/new.tar", "usr")).text();
            try (var commits = new Commits(nodes)) {
                var pause = commits.pauseDuring(() -> System.out.println(nodes.blade(1).run(Duration.ofMinutes(10),
                        "sh", "-c", "exec 2>&1; quorate node patch --force --hold 3 -- 'tar -C / --no-overwrite-dir"
                                + " --keep-directory-symlink -xf /srv/shared/new.tar && quorate stop && quorate start'")
                        .text()));
                System.out.println("the client's longest pause was " + pause.toMillis() + " ms");
                commits.assertNoneLost();
            }

            Nodes.ALL.forEach(node -> assertThat(nodes.sh(node, "cat /var/log/cluster/cmand.log"))
                    .contains("cmand " + Version.NUMBER + " started"));
            assertThat(nodes.site().switchedSince(Long.MIN_VALUE)).as("nobody was fenced").isEmpty();
        }
    }

    @Test
    @Tag("nightly")
    @Tag("part-patches")
    void aDrillPassesWhileTheReleasesAreMixed(@TempDir Path folder) throws Exception {
        Needs.programs("/usr/lib/postgresql/15/bin/postgres", "pg_ctlcluster");
        try (var nodes = Nodes.withCopiesOf(Releases.tree(Releases.LAST), folder, "upgrade-with-drill")) {
            PostgresRecipe.setUp(nodes);

            try (var commits = new Commits(nodes)) {
                install(nodes, 3);
                restart(nodes, commits, 3);
                nodes.awaitCheck(3, "The nodes run different releases");
                nodes.sh(3, "quorate accept release-differs --for 1h --reason 'a rolling upgrade'");
                nodes.awaitCheck(3, "OK:");
                commits.pauseDuring(() -> assertThat(nodes.blade(3).run(Duration.ofMinutes(10), "sh", "-c",
                        "exec 2>&1; quorate drill --yes --hold 3").out()).contains("All steps have passed."));
                for (int node : List.of(2, 1)) {
                    install(nodes, node);
                    restart(nodes, commits, node);
                }
                commits.assertNoneLost();
            }

            assertThat(nodes.site().switchedSince(Long.MIN_VALUE)).as("nobody was fenced").isEmpty();
        }
    }

    private static void upgradeUnderLoad(Nodes nodes, Commits commits) throws IOException {
        install(nodes, 3);
        assertThat(restart(nodes, commits, 3)).as("the primary stays").isEqualTo(1);
        // Each release serves as the primary of the other, and takes orders from it.
        for (int target : List.of(3, 1)) {
            commits.pauseDuring(() -> nodes.sh(target, "clusvcadm -r db -m node" + target));
            assertThat(nodes.awaitReplicas(SYNCHRONOUS)).isEqualTo(target);
        }
        // The primary's old daemons run the new agents for a while, as after an unattended upgrade.
        install(nodes, 1);
        install(nodes, 2);
        assertThat(restart(nodes, commits, 2)).as("the primary stays").isEqualTo(1);
        assertThat(restart(nodes, commits, 1)).isNotEqualTo(1);
    }

    /** Restarts a node's daemons, and returns the primary. Commits must go on while the node is away. */
    private static int restart(Nodes nodes, Commits commits, int node) {
        String started = "cmand " + Version.NUMBER + " started";
        assertThat(nodes.sh(node, "cat /var/log/cluster/*.log")).doesNotContain(started);
        commits.pauseDuring(() -> nodes.sh(node, Nodes.STOP_DAEMONS));
        commits.pauseDuring(() -> nodes.sh(node, Nodes.START_DAEMONS));
        int primary = nodes.awaitReplicas(SYNCHRONOUS);
        assertThat(nodes.sh(node, "cat /var/log/cluster/*.log")).contains(started).doesNotContain("ignoring a message");
        return primary;
    }

    private static void install(Nodes nodes, int node) throws IOException {
        Releases.installThisBuild(nodes.blade(node).root().orElseThrow());
    }
}
