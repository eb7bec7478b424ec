package org.quorate.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.protocol.ccs.CcsEvent;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.protocol.ccs.CcsReply;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.protocol.ccs.Change;
import org.quorate.system.Paths;
import org.quorate.testing.PrintedText;
import org.quorate.wire.Hello;
import org.quorate.wire.Refused;
import org.quorate.wire.server.FrameServer;
import org.quorate.wire.server.FrameServer.Handler;
import org.quorate.wire.server.LocalAcceptor;
import org.quorate.wire.server.Session;

/** The output and exit codes of ccs_tool, against a fake ccsd. */
class CcsToolTest {
    @TempDir
    Path root;

    private final PrintedText out = new PrintedText();
    private final PrintedText err = new PrintedText();
    private List<Change> history = List.of();
    private Paths paths;

    @BeforeEach
    void prepare() {
        paths = new Paths(root);
    }

    @Test
    void anUpdateSaysFromWhichVersionToWhich() throws Exception {
        try (var ccsd = ccsd(6, new CcsReply.Updated(6, 7, List.of("a", "b")))) {
            assertThat(ccsd).isNotNull();
            assertThat(run("update", file(7))).isZero();
            assertThat(out.text())
                    .isEqualTo("Config file updated from version 6 to 7\n\nUpdate complete.\n");
        }
    }

    @Test
    void importWithoutAgentsPrintsAnUncheckedFileAndChangesNothing() throws Exception {
        Path cib = Files.writeString(root.resolve("cib.xml"),
                "<cib><configuration><nodes><node id='1' uname='a'/></nodes></configuration></cib>");
        assertThat(run("import", cib.toString())).isOne();
        assertThat(err.text()).contains("The failovers are NOT CHECKED");
        assertThat(out.text()).contains("<clusternode name=\"a\" nodeid=\"1\"/>");
        assertThat(paths.clusterConf()).doesNotExist();
    }

    @Test
    void aVersionThatIsNotGreaterIsRefusedWithBothNumbers() throws Exception {
        try (var ccsd = ccsd(7, new Refused("EINVAL", "never asked"))) {
            assertThat(ccsd).isNotNull();
            assertThat(run("update", file(7))).isEqualTo(1);
            assertThat(err.text()).isEqualTo("""
                    Proposed updated config file does not have greater version number.
                      Current config_version :: 7
                      Proposed config_version:: 7

                    Failed to update config file.
                    """);
        }
    }

    @Test
    void namesTheAuthorOfAConflictingVersion() throws Exception {
        history = List.of(new Change(7, "ab", 1, 1, "node2", "root (alice)", "update"));
        try (var ccsd = ccsd(7, new Refused("EINVAL", "never asked"))) {
            assertThat(ccsd).isNotNull();
            var mine = Files.writeString(root.resolve("mine.conf"), Files.readString(Path.of(file(7))) + "\n");
            assertThat(run("update", mine.toString())).isEqualTo(1);
            assertThat(err.text()).contains(
                    "Version 7 is in force with different content, update by root (alice) on node2 at ",
                    "'ccs_tool diff active " + mine + "' shows the differences; give this file config_version 8.");
        }
    }

    @Test
    void theReasonOfEachNodeIsShown() throws Exception {
        try (var ccsd = ccsd(6, new Refused("EINVAL", "node3: no space left on device"))) {
            assertThat(ccsd).isNotNull();
            assertThat(run("update", file(7))).isEqualTo(1);
            assertThat(err.text())
                    .isEqualTo("node3: no space left on device\n\nFailed to update config file.\n");
        }
    }

    @Test
    void reportsMissingDaemonBadFileAndUnknownCommandInOneLine() throws Exception {
        assertThat(run("update", file(7))).isEqualTo(1);
        assertThat(run("update", Files.writeString(root.resolve("bad.conf"), "<cluster").toString())).isEqualTo(1);
        assertThat(run("update", root.resolve("none.conf").toString())).isEqualTo(1);
        assertThat(run("update")).isEqualTo(1);
        assertThat(run("upgrate")).isEqualTo(1);
        assertThat(err.text())
                .contains("Unable to connect to the CCS daemon: Connection refused\n")
                .contains("bad.conf:1:")
                .contains("none.conf: No such file or directory\n")
                .contains("Too few arguments.\n")
                .contains("Unknown command, upgrate.\n")
                .doesNotContain("Exception");
    }

    @Test
    void aKeyIsMadeOnceForRootAlone() throws Exception {
        assertThat(run("genkey")).isZero();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(paths.authKey())))
                .isEqualTo("r--------");
        assertThat(Files.size(paths.authKey())).isEqualTo(128);
        var first = Files.readAllBytes(paths.authKey());
        assertThat(run("genkey")).isEqualTo(1);
        assertThat(Files.readAllBytes(paths.authKey())).isEqualTo(first);
        assertThat(err.text()).contains("authkey exists; to replace the key on all nodes");
    }

    @Test
    void storesNothingFromATerminalThatIsNotUtf8() throws Exception {
        Files.createDirectories(paths.configFolder());
        String garbled = new String("数据库".getBytes(Charset.forName("GBK")), StandardCharsets.UTF_8);

        assertThat(run("create", "-c", paths.clusterConf().toString(), garbled)).isEqualTo(1);

        assertThat(err.text()).startsWith("ccs_tool: argument 4 is not UTF-8; set the terminal");
        assertThat(paths.clusterConf()).doesNotExist();
    }

    @Test
    void reportsAnUnusableExistingKey() throws Exception {
        Files.createDirectories(paths.authKey().getParent());
        Files.write(paths.authKey(), new byte[3]);
        assertThat(run("genkey")).isEqualTo(1);
        Files.write(paths.authKey(), new byte[128]);
        Files.setPosixFilePermissions(paths.authKey(), PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(run("genkey")).isEqualTo(1);
        assertThat(err.text().lines()).hasSize(2)
                .anyMatch(line -> line.contains("16 to 4096 bytes, this file has 3; copy the key from another node"))
                .anyMatch(line -> line.endsWith("run 'chmod 0400 " + paths.authKey() + "'"));
    }

    @Test
    void keepsAConcurrentUpdateInTheFile() throws Exception {
        Files.createDirectories(paths.configFolder());
        Files.copy(Path.of(file(6)), paths.clusterConf());
        try (var ccsd = ccsd(7, new Refused("EINVAL", "never asked"))) {
            assertThat(ccsd).isNotNull();
            assertThat(run("maintenance", "a", "on")).isEqualTo(1);
            assertThat(err.text()).contains("Current config_version :: 7\n");
            assertThat(paths.clusterConf()).hasSameTextualContentAs(Path.of(file(7)));
        }
    }

    @Test
    void reportsOtherEditsActivatedWithAChange() throws Exception {
        Files.createDirectories(paths.configFolder());
        Files.writeString(paths.clusterConf(),
                Files.readString(Path.of(file(6))).replace("\"1\"/>", "\"1\" votes=\"2\"/>"));
        try (var ccsd = ccsd(6, new CcsReply.Updated(6, 7, List.of("a")))) {
            assertThat(ccsd).isNotNull();
            assertThat(run("set", "/cluster/clusternodes/clusternode/@nodeid", "2")).isZero();
            assertThat(err.text()).contains("The file also had earlier changes that were not yet in force; "
                    + "'ccs_tool diff 6' shows them all.\n");
        }
    }

    private int run(String... words) {
        return new CcsTool(paths, out, err).run(List.of(words));
    }

    private String file(int version) throws Exception {
        return Files.writeString(root.resolve("cluster-" + version + ".conf"), """
                <cluster name="alpha" config_version="%d">
                  <clusternodes>
                    <clusternode name="a" nodeid="1"/>
                  </clusternodes>
                </cluster>
                """.formatted(version)).toString();
    }

    private FrameServer<CcsRequest, CcsReply, CcsEvent> ccsd(int version, Object answer) throws Exception {
        var content = Files.readAllBytes(Path.of(file(version)));
        Handler<CcsRequest, CcsReply, CcsEvent> handler = (session, id, request) -> {
            switch (request) {
                case CcsRequest.Update _ -> answer(session, id, answer);
                case CcsRequest.HistoryQuery() -> session.reply(id, new CcsReply.History(history));
                default -> session.reply(id, new CcsReply.Document(version, content));
            }
        };
        return FrameServer.open(LocalAcceptor.at(paths.socket("ccsd")), CcsProtocol.LOCAL, Hello.of("ccsd"), handler);
    }

    private static void answer(Session<CcsReply, CcsEvent> session, long id, Object answer) {
        if (answer instanceof Refused refused) {
            session.refuse(id, refused);
        } else {
            session.reply(id, (CcsReply) answer);
        }
    }
}
