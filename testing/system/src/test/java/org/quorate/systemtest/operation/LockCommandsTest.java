package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;
import org.quorate.systemtest.kit.Needs;

/** dlm_lock and dlm_tool of the installed tree, on a real node. */
@Tag("installed")
class LockCommandsTest {
    @Test
    void joinsLocksListsAndLeaves(@TempDir Path folder) throws Exception {
        Needs.tree();
        Needs.programs(Build.TREE.resolve("usr/sbin/dlm_lock").toString());
        try (var hosts = NamespaceHosts.open(folder)) {
            var node = hosts.a().with(Host.firstAlone("locks", 1)).withKey();
            node.run("sh", "-c", "ccsd && cman_tool -t 60 -q -w join && dlmd").well();
            assertThat(node.run("dlm_tool", "join", "jobs").well().out())
                    .isEqualTo("Joining lockspace \"jobs\" permission 600 flags NODIR \ndone\n");
            node.run("dlm_tool", "-e", "1", "join", "jobs").refused(255, "jobs", "already");
            assertThat(node.run("dlm_lock", "jobs", "a", "--", "dlm_tool", "lockdump", "jobs").well().out())
                    .as("the pid is known only if Netty's native library was loaded")
                    .matches("id 00000001 gr EX rq IV pid [1-9][0-9]* master 0 \"a\"\n");
            node.run("dlm_lock", "jobs", "a", "--", "dlm_tool", "leave", "jobs").refused(255, "still has locks");
            node.run("dlm_tool", "deadlock_check", "jobs").well();
            node.run("dlm_tool", "leave", "jobs").well();
            assertThat(node.run("dlm_tool", "ls").well().out()).isEmpty();
            node.logsArePlain();
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
            admitsOtherUsersByMode(node);
        }
    }

    private static void admitsOtherUsersByMode(Host node) throws Exception {
        assumeTrue(node.run("setpriv", "--reuid=65534", "true").status() == 0, "needs a second user id");
        // The build tree may be in a directory that other users cannot enter.
        var lock = "cd " + Build.TREE + "/usr/sbin && setpriv --reuid=65534 --regid=65534 --clear-groups ./dlm_lock ";
        assertThat(node.run("dlm_tool", "-d1", "-e1", "-f1", "-m0666", "join", "all").well().out())
                .isEqualTo("Joining lockspace \"all\" permission 666 flags NEWEXCL FS \ndone\n");
        assertThat(node.run("sh", "-c", lock + "all a -- id -u").well().out()).isEqualTo("65534\n");
        assertThat(node.run("sh", "-c", lock + "rgmanager a -- true").err()).containsIgnoringCase("permission denied");
        node.run("dlm_tool", "leave", "all").well();
        assertThat(node.run("sh", "-c", "stat -c %a $QUORATE_ROOT/run/cluster/dlmd.sock").out()).isEqualTo("600\n");
    }
}
