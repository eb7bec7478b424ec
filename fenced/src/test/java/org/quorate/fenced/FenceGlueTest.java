package org.quorate.fenced;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.xml.Setting;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.MethodRun;

/** The agent fence_glue, as fenced runs it, with a {@code stonith} that only writes down what it is told. */
class FenceGlueTest {
    private static final Path AGENT = Path.of("src/main/agents/fence_glue").toAbsolutePath();

    @TempDir
    Path folder;

    @BeforeEach
    void install() throws IOException {
        script("fence_glue", "PATH=" + folder + ":$PATH exec " + AGENT + " \"$@\"");
        script("stonith", """
                case $4 in
                    -l) [ -n "${hostlist:-}" ] && printf '%s\\n' $hostlist ;;
                    *) echo "$* port=${port:-}" >> "${0%/*}/switched"; exit "${status:-0}" ;;
                esac""");
    }

    private void script(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(folder.resolve(name), PosixFilePermissions.fromString("rwx------"));
    }

    private MethodRun.Outcome fence(String settings) throws InterruptedException {
        var device = new FenceDevice("d", "fence_glue", List.of(), Stream.of(settings.split("\\|"))
                .map(pair -> pair.split("=", 2)).map(pair -> new Setting(pair[0], pair[1])).toList());
        return new MethodRun(new AgentCatalogue(List.of(folder)), "n1", List.of(device), _ -> { })
                .fence(new HashSet<>());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            plugin=ibmhmc|plugin_hostlist=N1 n2;                 -t ibmhmc -E -T reset n1 port=
            plugin=a|plugin_hostlist=n1|plugin_port=2 $(3);      -t a -E -T reset n1 port=2 $(3)
            plugin=a|plugin_hostlist=vm1|port=vm1|action=off;    -t a -E -T off vm1 port=
            plugin=a|plugin_hostlist=n1|plugin_request=on;       -t a -E -T reset n1 port=
            """)
    void thePluginGetsItsParametersAndTheNode(String settings, String switched) throws Exception {
        assertThat(fence(settings).line()).isEqualTo("success");
        assertThat(folder.resolve("switched")).hasContent(switched);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            plugin=external/ipmi|plugin_hostlist=n10 n2;                           does not list n1
            plugin=external/ipmi;                                                  does not list its nodes
            plugin_hostlist=n1;                                                    plugin is missing
            plugin=external/ssh|plugin_hostlist=n1;                                cannot make sure
            plugin=null|plugin_hostlist=n1;                                        cannot make sure
            plugin=external/sbd|plugin_hostlist=n1;                                cannot make sure
            plugin=external/libvirt|plugin_hostlist=n1|plugin_reset_method=reboot; only asks the guest
            plugin=rcd_serial|plugin_hostlist=n1|action=off;                       resets the node
            plugin=a|plugin_hostlist=a&b|plug=a&b;                                 special characters
            plugin=a|plugin_hostlist=n1|plugin_a-b=1;                              cannot name a parameter
            """)
    void switchesNothingWhereSuccessWouldNotMeanThatTheNodeIsOff(String settings, String why) throws Exception {
        var outcome = fence(settings);
        assertThat(outcome.success()).isFalse();
        assertThat(outcome.why()).contains(why);
        assertThat(folder.resolve("switched")).doesNotExist();
    }

    @Test
    void failsIfThePluginDoes() throws Exception {
        assertThat(fence("plugin=a|plugin_hostlist=n1|plugin_status=5").why()).contains("could not carry out reset");
    }
}
