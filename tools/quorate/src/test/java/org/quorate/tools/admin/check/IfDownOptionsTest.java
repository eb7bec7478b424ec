package org.quorate.tools.admin.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class IfDownOptionsTest {
    @ParameterizedTest
    @CsvSource({"fence_pcmk, 1", "fence_apc, 0"})
    void warnsOfADraftThatIsPacemakers(String agent, int warnings, @TempDir Path folder) throws IOException {
        Path draft = Files.writeString(folder.resolve("cluster.conf"), """
                <cluster name="c" config_version="1">
                  <clusternodes><clusternode name="n1" nodeid="1">
                    <fence><method name="m"><device name="d" port="n1"/></method></fence></clusternode></clusternodes>
                  <fencedevices><fencedevice name="d" agent="%s"/></fencedevices>
                </cluster>""".formatted(agent));
        var err = new StringWriter();

        CommandLine.populateCommand(new IfDownOptions(), "--offline", "--draft", draft.toString())
                .run(new PrintWriter(new StringWriter()), new PrintWriter(err), false, false, Duration.ZERO);

        assertThat(err.toString().lines()).hasSize(warnings).allMatch(line -> line.contains("ccs_tool import"));
    }
}
