package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The probe of the script "test" on a node where the resource "other" may run the same program. */
@Tag("system")
class SharedProgramTest {
    /** Ways to start the program $p, which each return when it runs. */
    private static final String STARTS = """
            mkfifo up; cp /bin/sh $p; notes=run/cluster/main-processes; mkdir -p $notes
            serve='echo $$ > web.pid; : > up; sleep 99; :'
            run() { setsid env "$@" -c "$serve" >&- 2>&- & cat up; }
            hand() { run ./$p; }
            cluster() { hand; mkdir -p groups/script:$1; cp web.pid groups/script:$1/cgroup.procs; }
            imitator() { run QUORATE_AGENT_CALL='start script:other' ./$p; }
            note() { echo $2 > $notes/service%3As%2Fscript%3A$1; }
            child() { run sh -c "echo \\$\\$ > parent; $1 ./$p \\"\\$@\\"; :" sh; note other $(cat parent); }
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0} after {1}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # status                 | what has started the program           | probe
          pidof $p               | cluster other                          | 7
          pgrep -x $p            | cluster other                          | 7
          kill -0 $(cat $file)   | cluster other                          | 7
          pidof $p               | hand; note other $(cat web.pid)        | 7
          kill -0 $(cat $file)   | hand; note other $PWD/web.pid          | 7
          pidof $p               | child                                  | 7
          pidof $p               | child setsid                           | 0
          pidof $p               | hand                                   | 0
          pidof $p               | imitator                               | 0
          pidof $p               | cluster test                           | 0
          pidof $p               | hand; note test $(cat web.pid)         | 0
          pidof $p               | hand; cluster other                    | 0
          kill -0 $(cat $file)   | cluster other; note other $PWD/web.pid; hand | 0
          pidof $p               | cluster other; ln -s /bin/false usr/sbin/unshare | 0
          true                   | cluster other                          | 0
        """)
    void ignoresTheProcessesOfAnotherResource(String status, String starts, int answer) throws IOException {
        assumeTrue(Namespace.isRoot(), "needs root");
        try (var node = new Installed(folder)) {
            var program = "p=web" + Integer.toHexString(folder.hashCode()) + "\n";
            node.program("init", program + "file=" + folder + "/web.pid\n" + status + " || exit 3\n");
            node.sh("cd " + folder + "; " + program + STARTS + starts);
            var script = Map.of("file", folder + "/usr/sbin/init");
            for (var purpose : new String[] {"QUORATE_IDENTIFY", "QUORATE_MAIN_PROCESS"}) {
                var probe = node.agent("script", "status", script, "QUORATE_AGENT_CALL", "status script:test",
                        "QUORATE_PROBE", "1", "QUORATE_GROUPS", folder + "/groups", purpose, folder + "/note");
                assertThat(probe.status()).as(probe.output()).isEqualTo(answer);
            }
            for (var purpose : new String[] {"QUORATE_PROBE", "QUORATE_MAIN_PROCESS"}) {
                assertThat(node.agent("script", "status", script, "QUORATE_AGENT_CALL", "status script:test", purpose,
                        folder + "/note").status()).as("a regular probe or check").isZero();
            }
        }
    }
}
