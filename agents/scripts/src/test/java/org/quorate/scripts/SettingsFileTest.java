package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.scripts.Program.Outcome;

/** /etc/sysconfig/cluster as Windows, web pages and Chinese keyboards leave it. */
class SettingsFileTest {
    @TempDir
    private Path root;

    @ParameterizedTest(name = "{0} in {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        # the file, ~ for CRLF           | encoding | joins | the only warning
          ~~FENCE_JOIN=no~               | UTF-8    | false |
          \uFEFF# “注释”~FENCE_JOIN="no"~  | UTF-8    | false |
          ~# 上面的注释~FENCE_JOIN='no'      | GBK      | false |
          A=no~export FENCE_JOIN=$A      | UTF-8    | false |
          \uFEFFFENCE_JOIN=no            | UTF-8    | false |
          \u00A0~FENCE_JOIN=no\u00A0~    | UTF-8    | false |
          FENCE_JOIN=\u200Bno            | UTF-8    | false |
          FENCE_JOIN=“no”                | UTF-8    | true  | 1: warning: a typographic quote
          A="-a -b”~FENCE_JOIN=no        | UTF-8    | false | 1: warning: a typographic quote
          FENCE_JOIN＝no                  | UTF-8    | true  | 1: warning: a typographic quote or full-width sign
          ~FENCE_JOIN=off~               | UTF-8    | true  | 2: warning: FENCE_JOIN is neither yes nor no
          RICCI_START=off                | UTF-8    | true  | 1: warning: RICCI_START is not yes, no or auto
          FENCE_JOIN= true               | UTF-8    | true  | 1: warning: a space outside quotes
          A=1 FENCE_JOIN=no # b c        | UTF-8    | false |
          CMAN_REJOIN_DELAY=３０           | UTF-8    | true  | 1: warning: CMAN_REJOIN_DELAY is not a number
          \uFEFFFENCE_JOIN=no~A=1~       | UTF-16LE | true  | 1: warning: the file is in UTF-16
        """)
    void readsItAsMeantOrNamesTheLine(String text, String encoding, boolean joins, String warning) throws IOException {
        try (var node = new StubNode(root)) {
            var file = Files.writeString(node.file("etc/sysconfig/cluster"), text.replace("~", "\r\n"),
                    Charset.forName(encoding));

            var start = node.script("cman", "start");

            assertThat(start.status()).as(start.output()).isZero();
            assertThat(node.calls().stream().anyMatch(call -> call.startsWith("fence_tool join"))).isEqualTo(joins);
            assertThat(start.output()).hasLineCount(warning == null ? 1 : 2)
                    .startsWith(warning == null ? "Starting cman:" : file + ":" + warning);
        }
    }

    /** The expected lines are in the syntax of systemd.exec(5), with ~ for their ends. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        RICCI_START=no # no console  | RICCI_START="no"~
        export NODENAME=node1 # here | NODENAME="node1"~
        \uFEFFA='-x\u00A0"$y"'~       | A="-x \\"\\$y\\""~
        A=1~B="open~                 | A="1"~
        PATH=/bin:/usr/bin           | PATH="/bin:/usr/bin"~
        ^# nothing^                  | ^^
        """)
    void unitsGetWhatTheScriptsRead(String text, String exported) throws IOException {
        try (var node = new StubNode(root)) {
            Files.writeString(node.file("etc/sysconfig/cluster"), text.replace("~", "\r\n"));

            assertThat(call(node, "export_settings").status()).isZero();

            assertThat(Files.readString(node.file("run/quorate-settings/cman")).replaceAll("QUORATE_ROOT=.*\n", ""))
                    .isEqualTo(exported.replace("~", "\n"));
        }
    }

    @ParameterizedTest(name = "{0} with a client: {1}")
    @CsvSource({"'', false, false", "'', true, true", "RICCI_START=yes, false, true", "RICCI_START=no, true, false"})
    void ricciStartsOnlyForAClientOrOnRequest(String setting, boolean hasClient, boolean starts) throws IOException {
        try (var node = new StubNode(root)) {
            Files.writeString(node.file("etc/sysconfig/cluster"), setting);
            var clients = Files.createDirectories(node.file("var/lib/ricci/clients"));
            if (hasClient) {
                Files.writeString(clients.resolve("AB.json"), "{}");
            }

            assertThat(call(node, "ricci_is_wanted").status()).isEqualTo(starts ? 0 : 1);
        }
    }

    private Outcome call(StubNode node, String function) {
        return Program.run(List.of("env", "-i", "QUORATE_ROOT=" + root, "/bin/sh", "-c", ". \"$1\"; " + function,
                "cman", node.file(StubNode.FUNCTIONS).toString()), Map.of());
    }
}
