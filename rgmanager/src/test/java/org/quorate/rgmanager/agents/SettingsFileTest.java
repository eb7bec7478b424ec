package org.quorate.rgmanager.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
          \uFEFFFENCE_JOIN=no            | UTF-8    | false | 1: warning: a byte order mark
          \u00A0~FENCE_JOIN=no\u00A0~    | UTF-8    | false | 2: warning: systemd misreads
          FENCE_JOIN=\u200Bno            | UTF-8    | false | 1: warning: systemd misreads
          FENCE_JOIN=“no”                | UTF-8    | true  | 1: warning: a typographic quote
          A="-a -b”~FENCE_JOIN=no        | UTF-8    | false | 1: warning: a typographic quote
          FENCE_JOIN＝no                  | UTF-8    | true  | 1: warning: a typographic quote or full-width sign
          ~FENCE_JOIN=off~               | UTF-8    | true  | 2: warning: FENCE_JOIN is neither yes nor no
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
}
