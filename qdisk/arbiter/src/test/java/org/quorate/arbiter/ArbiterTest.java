package org.quorate.arbiter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.system.Paths;
import org.quorate.wire.arbiter.ArbiterKey;

class ArbiterTest {
    @TempDir
    private Path root;

    private record Ended(int status, String out, String err) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        ``             | 2 | a command is missing
        start          | 2 | unknown command 'start'
        -x list        | 2 | invalid option
        add            | 2 | add takes the name of one cluster
        add ../shop    | 2 | no slash
        list shop      | 2 | list takes no argument
        add -f bank    | 2 | -f is no option of add
        serve -p many  | 2 | the port must be a number from 1 to 65535
        serve -p 65536 | 2 | the port must be a number from 1 to 65535
        add shop       | 1 | a cluster named shop is enrolled already
        key bank       | 1 | no cluster bank is enrolled
        remove bank    | 1 | no cluster bank is enrolled
        """)
    void answersAMistakeInOneLine(String command, int status, String message) {
        run("add shop");
        var ended = run(command);
        assertThat(ended.status()).isEqualTo(status);
        assertThat(ended.err()).hasLineCount(1).contains(message);
        assertThat(ended.out()).isEmpty();
    }

    @Test
    void enrolsListsAndRemovesClustersWhileItServes() throws IOException {
        var folder = root.resolve("var/lib/quorate-arbiter");
        assertThat(run("list")).isEqualTo(new Ended(0, "", ""));
        try (var server = new RunningServer(new StoreFolder(folder), Limits.STANDARD)) {
            var added = run("add shop");
            run("add bank");
            Files.writeString(folder.resolve("mail.store"), "");
            assertThat(run("key shop")).isEqualTo(added);
            RunningServer.write(server.login(ArbiterKey.parse(added.out()).orElseThrow(), 2), "two");

            assertThat(run("list").out()).matches("bank: never used\nmail: not served: .* is damaged; .*\n"
                    + "shop: nodes 2, last write 2.*Z\n");
            assertThat(run("serve -b 127.0.0.1 -p " + server.address().getPort()).err()).contains("cannot listen on");
            assertThat(run("remove shop").err()).contains("may need its vote");
            assertThat(List.of("remove bank", "remove mail", "remove -f shop")).map(this::run)
                    .containsOnly(new Ended(0, "", ""));
            assertThat(run("list").out()).isEmpty();
        }
    }

    private Ended run(String command) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int status = new Arbiter(new Paths(root), new PrintStream(out), new PrintStream(err))
                .run(command.isEmpty() ? List.of() : List.of(command.split(" ")));
        return new Ended(status, out.toString(UTF_8), err.toString(UTF_8));
    }
}
