package org.quorate.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.dlm.DlmReply.Lockspace;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Victim;
import org.quorate.testing.PrintedText;

/** The output of {@code group_tool} that RHEL 5 and 6 scripts parse. */
class GroupToolTest {
    private static final String HEAD = "type             level name       id       state       \n";
    private static final String FENCE = "fence            0     default    00010001 none        \n[1 2]\n";
    private static final String LOCKS = "dlm              1     rgmanager  00020001 none        \n[1 2]\n";
    private static final Lockspace SPACE = new Lockspace("rgmanager", List.of(1, 2), 12, true, List.of());

    private final PrintedText out = new PrintedText();
    private final PrintedText err = new PrintedText();
    private CmanTerminal cluster;

    @BeforeEach
    void prepare(@TempDir Path root) {
        cluster = new CmanTerminal(root);
    }

    @AfterEach
    void close() throws IOException {
        cluster.close();
    }

    @ParameterizedTest(name = "group_tool {0}")
    @CsvSource(delimiter = '|', textBlock = """
            # words           | status | which groups are listed
            ''                | 0      | FL
            ls                | 0      | FL
            list              | 0      | FL
            -g1 ls            | 0      | FL
            ls 0 default      | 0      | F
            ls fence default  | 0      | F
            ls 1 rgmanager    | 0      | L
            ls 1 default      | 1      | ''
            ls 0              | 1      | ''
            ls 2 gfs          | 1      | ''
            """)
    void listsTheGroupsThatAreMeant(String words, int status, String groups) throws Exception {
        cluster.cmand();
        try (var dlmd = new FakeDlmd(List.of(SPACE), List.of(), List.of()).open(cluster.paths)) {
            assertThat(dlmd).isNotNull();
            assertThat(run(words.isEmpty() ? new String[0] : words.split(" "))).isEqualTo(status);
        }
        var all = HEAD + (groups.contains("F") ? FENCE : "") + (groups.contains("L") ? LOCKS : "");
        // The column is as wide as the longest name.
        var table = groups.equals("F") ? all.replace("name       id", "name     id").replace("default  ", "default")
                : all;
        assertThat(out.text()).isEqualTo(groups.isEmpty() ? "" : table);
        assertThat(err.text()).isEqualTo(status == 0 ? "" : "groupd has no information about the specified group\n");
    }

    @Test
    void aGroupThatWaitsForFencingIsNotInTheStateNone() throws Exception {
        var all = CmanTerminal.epoch(true, 2);
        cluster.epoch = new Epoch(13, all.members().subList(0, 1), true, 1, 1, List.of(), List.of(),
                List.of(new Victim(new NodeId(2), new NodeName("amcluster2"), 13)));
        cluster.cmand();
        var waiting = new Lockspace("rgmanager", List.of(1), 13, true, List.of(2));
        try (var dlmd = new FakeDlmd(List.of(waiting), List.of(), List.of()).open(cluster.paths)) {
            assertThat(dlmd).isNotNull();
            assertThat(run("-v")).isZero();
            assertThat(cluster.run("services")).isZero();
        }
        assertThat(out.text()).isEqualTo("""
                type             level name       id       state node id local_done
                fence            0     default    00010001 FAIL_START_WAIT 2 d 0
                [1]
                dlm              1     rgmanager  00020001 FAIL_ALL_STOPPED 2 d 0
                [1]
                """);
        assertThat(cluster.out()).contains("00010001 FAIL_START_WAIT\n", "00020001 FAIL_ALL_STOPPED\n");
    }

    @Test
    void withoutAClusterItSaysSoAsEver() {
        assertThat(run("ls")).isEqualTo(255);
        assertThat(err.text()).isEqualTo("Unable to connect to groupd.  Is it running?\n");
    }

    @Test
    void dumpsTheEndOfTheLogThatTellsOfMembers() throws Exception {
        Files.createDirectories(cluster.paths.configFolder());
        Files.writeString(cluster.paths.clusterConf(), """
                <cluster name="AMHA" config_version="1">
                  <clusternodes><clusternode name="amcluster1" nodeid="1"/></clusternodes>
                </cluster>
                """);
        assertThat(run("dump")).isEqualTo(1);
        assertThat(err.text()).isEqualTo("group_tool: there is no log " + cluster.paths.logFile("cmand") + "\n");
        Files.createDirectories(cluster.paths.logFolder());
        var lines = "one line of many\n".repeat(20_000);
        Files.writeString(cluster.paths.logFile("cmand"), lines + "the last one\n");
        assertThat(run("dump")).isZero();
        assertThat(out.text()).startsWith("one line of many\n").endsWith("the last one\n").hasSizeLessThan(140_000);
        err.clear();
        assertThat(run("dump", "gfs")).isEqualTo(1);
        assertThat(run("-x")).isEqualTo(1);
        assertThat(err.text()).isEqualTo("""
                group_tool: cannot dump gfs; choose fence or dlm
                group_tool: invalid option -- 'x'
                Please use '-h' for usage.
                """);
    }

    private int run(String... words) {
        return new GroupTool(cluster.paths, out, err).run(List.of(words));
    }
}
