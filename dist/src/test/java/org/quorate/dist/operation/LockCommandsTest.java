package org.quorate.dist.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.dist.kit.Build;
import org.quorate.dist.kit.Host;
import org.quorate.dist.kit.NamespaceHosts;
import org.quorate.dist.kit.Needs;

/** dlm_lock and dlm_tool of the installed tree, on a real node. */
class LockCommandsTest {
    @Test
    void joinsLocksListsAndLeaves(@TempDir Path folder) throws Exception {
        Needs.tree();
        Needs.programs(Build.TREE.resolve("usr/sbin/dlm_lock").toString());
        try (var hosts = NamespaceHosts.open(folder)) {
            var node = hosts.a().with(Host.good("locks", 1)).withKey();
            node.run("sh", "-c", "ccsd && cman_tool -t 60 -q -w join && dlmd").well();
            assertThat(node.run("dlm_tool", "join", "jobs").well().out())
                    .isEqualTo("Joining lockspace \"jobs\" permission 600 \ndone\n");
            node.run("dlm_tool", "-e", "1", "join", "jobs").refused(1, "jobs", "already");
            assertThat(node.run("dlm_lock", "jobs", "a", "--", "dlm_tool", "lockdump", "jobs").well().out())
                    .as("the pid is known only if Netty's native library was loaded")
                    .matches("id 00000001 gr EX rq IV pid [1-9][0-9]* master 0 \"a\"\n");
            node.run("dlm_lock", "jobs", "a", "--", "dlm_tool", "leave", "jobs").refused(1, "still has locks");
            node.run("dlm_tool", "deadlock_check", "jobs").well();
            node.run("dlm_tool", "leave", "jobs").well();
            assertThat(node.run("dlm_tool", "ls").well().out()).isEmpty();
            node.logsArePlain();
        }
    }
}
