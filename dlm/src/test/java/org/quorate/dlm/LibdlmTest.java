package org.quorate.dlm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** C programs on real dlmds: our own, dlm_lock, and the distribution's lvmlockd. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("system")
class LibdlmTest {
    @TempDir
    private Path directory;
    private ThreeDaemons daemons;

    @BeforeAll
    static void compile() throws Exception {
        CPrograms.build();
    }

    @BeforeEach
    void start() throws Exception {
        daemons = new ThreeDaemons(directory);
    }

    @AfterEach
    void stop() throws IOException {
        daemons.close();
    }

    private String run(int node, String script, int status) throws Exception {
        return CPrograms.output(CPrograms.shell(daemons.root(node), script), status);
    }

    /** Holds the lock on node 1 until the file "hold" is gone. */
    private Process hold(String mode) throws Exception {
        var file = Files.createFile(directory.resolve("hold"));
        var holder = CPrograms.shell(daemons.root(1), "exec dlm_lock -m " + mode
                + " jobs a -- sh -c 'echo held; while [ -e " + file + " ]; do sleep 0.05; done'").start();
        assertThat(holder.inputReader().readLine()).isEqualTo("held");
        return holder;
    }

    @ParameterizedTest
    @ValueSource(strings = {"errors", "lockspaces", "callbacks", "cancelling", "orphans", "deadlock", "threads",
        "forked", "cancelled_thread", "implied_thread", "wrong_answer"})
    void passesTheApiCase(String name) throws Exception {
        assertThat(run(1, "api " + name + " " + daemons.root(2), 0)).isEqualTo("passed");
    }

    @ParameterizedTest(name = "dlm_lock {0}")
    @CsvSource(delimiter = '|', textBlock = """
            # while another node has PR | status | output
            -m PR jobs a -- echo -n ran | 0      | ran
            jobs b sh -c "exit 7"       | 7      | ''
            -n jobs a echo ran          | 1      | ''
            -w 0.1 -E 9 jobs a echo ran | 9      | ''
            jobs b /missing             | 127    | dlm_lock: cannot run /missing: No such file or directory
            -m XX jobs a true           | 64     | dlm_lock: -m XX: unknown mode; use NL, CR, CW, PR, PW or EX
            -w soon jobs a true         | 64     | dlm_lock: -w soon: use a number from 0 to 21474836
            jobs "" true                | 64     | dlm_lock: the lock name has 0 bytes; use 1 to 64
            """)
    void dlmLockRunsTheCommandOrSaysWhyNot(String words, int status, String output) throws Exception {
        var holder = hold("PR");
        assertThat(run(2, "dlm_lock " + words, status)).isEqualTo(output);
        holder.destroy();
        assertThat(holder.waitFor()).isEqualTo(143);
    }

    @Test
    void commandKeepsTheLockIfDlmLockIsKilled() throws Exception {
        hold("EX").destroyForcibly().waitFor();
        run(2, "dlm_lock -w 0.3 jobs a true", 1);
        Files.delete(directory.resolve("hold"));
        run(2, "dlm_lock jobs a true", 0);
    }

    @Test
    void stoppingDlmdKillsTheCommandAndKeepsItsLockUntilFencing() throws Exception {
        run(2, "dlm_lock jobs a true", 0);
        var holder = hold("EX");
        daemons.stop(1);
        assertThat(holder.waitFor()).isEqualTo(75);
        assertThat(run(1, "dlm_lock jobs a true", 69)).contains("dlmd is not running");
        run(2, "dlm_lock -n jobs a true", 1);
    }

    @Test
    void lvmlockdRespectsAGlobalLockHeldOnAnotherNode() throws Exception {
        assumeTrue(CPrograms.shell(directory, "command -v lvmlockd; unshare --mount true").start().waitFor() == 0,
                "needs root and the package lvm2-lockd");
        assertThat(run(1, "unshare --mount-proc --net --pid --fork --kill-child sh -e src/test/sh/lvmlockd.sh "
                + daemons.root(2), 0)).containsSubsequence("free: 0", "held by other host", "held: 5", "free: 0");
    }
}
