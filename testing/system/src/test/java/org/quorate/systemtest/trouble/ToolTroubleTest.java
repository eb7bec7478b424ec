package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;

/** A tool on a host where nothing of the cluster runs: it says so in the words of RHCS, with its status. */
@Tag("installed")
class ToolTroubleTest {
    @TempDir
    private static Path folder;
    private static NamespaceHosts network;
    private static Host host;

    @BeforeAll
    static void aHostWithoutDaemons() throws IOException {
        network = NamespaceHosts.open(folder);
        host = network.a().with(Host.good("trouble", 1));
    }

    @AfterAll
    static void close() {
        if (network != null) {
            network.close();
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # words               | status | what is said
            cman_tool status      | 1   | cman_tool: Cannot open connection to cman, is it running ?
            cman_tool nodes       | 1   | cman_tool: Cannot open connection to cman, is it running ?
            cman_tool services    | 1   | cman_tool: Cannot open connection to cman, is it running ?
            cman_tool version     | 1   | cman_tool: Cannot open connection to cman, is it running ?
            cman_tool leave       | 1   | cman_tool: Cannot open connection to cman, is it running ?
            cman_tool wait -t 1   | 1   | cman_tool: Cannot open connection to cman, is it running ?
            cman_tool join        | 1   | cman_tool: ccsd is not running
            ccs_tool status       | 1   | Unable to connect to the CCS daemon: Connection refused
            ccs_test connect      | 1   | ccs_connect failed: Connection refused
            clustat               | 1   | Could not connect to CMAN: No such file or directory
            clustat -x            | 1   | Could not connect to CMAN: No such file or directory
            clusvcadm -e db       | 1   | Could not connect to cluster service
            clusvcadm -r db       | 1   | Could not connect to cluster service
            fence_tool join       | 1   | fence_tool: can't connect to cman
            fence_tool leave      | 1   | fence_tool: leave: can't communicate with fenced
            fence_node 10.77.0.2  | 1   | fence_node: cannot connect to cman
            group_tool ls         | 255 | Unable to connect to groupd.  Is it running?
            """)
    void saysThatNothingRuns(String line, int status, String said) throws Exception {
        var words = line.split(" ");
        assumeTrue(Files.exists(Build.TREE.resolve("usr/sbin").resolve(words[0])), words[0] + " is not installed");
        var ended = host.run(words[0], Arrays.copyOfRange(words, 1, words.length)).plain();
        assertThat(ended.status()).as("%s", ended).isEqualTo(status);
        assertThat((ended.err() + ended.out()).lines().filter(text -> !text.isBlank())).as("%s", ended)
                .containsExactly(said);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # words          | what is said
            clustat          | Could not connect to CMAN: Permission denied
            cman_tool status | cman_tool: Cannot open connection to cman, permission denied.
            cman_tool join   | cman_tool: Cannot open connection to cman, permission denied.
            clusvcadm -e db  | clusvcadm must be run as the root user.
            clusvcadm -S     | clusvcadm must be run as the root user.
            """)
    void reportsMissingRootPrivileges(String line, String said) throws Exception {
        var words = new ArrayList<>(List.of("--reuid=65534", "--clear-groups"));
        words.addAll(List.of(line.split(" ")));
        words.set(2, Build.TREE.resolve("usr/sbin").resolve(words.get(2)).toString());
        assumeTrue(host.run("setpriv", "--reuid=65534", "--clear-groups", "test", "-x", words.get(2)).status() == 0,
                "needs root, and a tree that others can read");
        var ended = host.run("setpriv", words.toArray(String[]::new)).plain();
        assertThat(ended.status()).as("%s", ended).isEqualTo(1);
        assertThat(ended.err()).isEqualTo(said + "\n");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"clustat -Q,1", "fence_tool ls,1"})
    void tellsByItsStatusAlone(String line, int status) throws Exception {
        var words = line.split(" ");
        var ended = host.run(words[0], words[1]);
        assertThat(ended.status()).isEqualTo(status);
        assertThat(ended.err() + ended.out()).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            etc/cluster/cluster.conf | Unable to connect to the CCS daemon: Connection refused
            """)
    void anUpdateFailsInTwoLines(String file, String said) throws Exception {
        host.run("ccs_tool", "update", host.root().resolve(file).toString())
                .refusedInLines(2, 1, said, "Failed to update config file.");
    }
}
