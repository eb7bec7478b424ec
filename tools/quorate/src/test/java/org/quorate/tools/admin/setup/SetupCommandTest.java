package org.quorate.tools.admin.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.tools.admin.Quorate;

class SetupCommandTest {
    private static final String DEVICES = "-a board=fence_ipmilan -a left=fence_apc -a right=fence_apc -o a:ip=1"
            + " -o b:ip=2 -o left/ip=l -o right/ip=r -o left/a:plug=1 -o left/b:plug=2 -o right/a:plug=3"
            + " -o right/b:plug=4";

    private final StringWriter said = new StringWriter();

    @Test
    void switchesAllSuppliesOffBeforeAnyIsOn(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("options"), "\uFEFFright/password=a/b:c=d\r\n\r\n");

        var methods = printed(DEVICES + " --fence-method board --fence-method left,right --fence-option-file " + file)
                .node("b").orElseThrow().methods();

        assertThat(methods.getFirst().devices()).extracting(device -> device.name()).containsExactly("board");
        assertThat(methods.getLast().devices())
                .extracting(device -> device.setting("plug").orElseThrow() + device.setting("action").orElseThrow())
                .containsExactly("2off", "4off", "2on", "4on");
        assertThat(methods.getLast().devices().getLast().setting("password")).hasValue("a/b:c=d");
    }

    @Test
    void printsLinksIdsAndTheMode() throws IOException {
        var config = printed("--altname a=a2 --altname b=b2 --node-id a=7 --node-id b=3 --no-two-node");

        assertThat(config.nodes()).extracting(node -> node.id() + node.altName().orElseThrow().name())
                .containsExactlyInAnyOrder("7a2", "3b2");
        assertThat(config.cman().twoNode()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        DEVICES                           | board is in no method
        DEVICES --fence-method board,left | right is in no method
        DEVICES --fence-method bord       | the devices are board, left, right
        -a fence_apc -a fence_wti         | its own name
        --altname a=a2                    | give it for exactly a, b
        --altname a=a2 --altname b=$x     | is not a host name
        --node-id a=1 --node-id b=1       | already used
        --fence-option-file /nowhere      | no such file
        """)
    void refuses(String options, String message) {
        assertThat(run(options.replace("DEVICES", DEVICES))).isEqualTo(2);
        assertThat(said.toString()).contains(message).hasLineCount(1);
    }

    private ClusterConfig printed(String options) throws IOException {
        assertThat(run(options)).as("%s", said).isZero();
        return ClusterConfig.read(said.toString().getBytes(UTF_8)).orRefuse("output");
    }

    private int run(String options) {
        return Quorate.commandLine().setOut(new PrintWriter(said)).setErr(new PrintWriter(said))
                .execute(("setup --print shop a b " + options).split(" "));
    }
}
