package org.quorate.fencing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.validation.ClusterValidation;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Problem;

/** A cluster.conf of cman under Pacemaker loads, is recognized, and counts as one without fencing. */
class PacemakerFileTest {
    @TempDir
    Path folder;

    private static ClusterConfig config(String agent, String used) {
        String node = "<clusternode name='n%d' nodeid='%<d'><fence><method name='m'><device name='%s' port='n%1$d'/>"
                + "</method></fence></clusternode>";
        return ClusterValidation.of(ClusterFile.parse("""
                <cluster name='c' config_version='1'><fence_daemon watchdog='/dev/watchdog'/>
                <clusternodes>%s%s%s</clusternodes>
                <fencedevices><fencedevice name='pcmk' agent='%s'/><fencedevice name='pdu' agent='fence_apc'/>
                </fencedevices></cluster>""".formatted(node.formatted(1, used), node.formatted(2, used),
                node.formatted(3, used), agent).getBytes(UTF_8))).config().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"fence_pcmk, pcmk, true", "/usr/sbin/fence_pcmk, pcmk, true", "fence_pcmk, pdu, false",
        "fence_pcmk2, pcmk, false"})
    void oneWarningSaysToImportTheCib(String agent, String used, boolean pacemakers) {
        var config = config(agent, used);

        var faults = FenceFindings.faults(config, _ -> Optional.empty());

        assertThat(faults).map(Problem::code).isEqualTo(pacemakers ? List.of("fence-pacemaker") : List.of());
        assertThat(faults).allMatch(fault -> fault.at().line() == 3 && fault.remedy().contains("ccs_tool import"));
        assertThat(config.nodes().getFirst().methods().getFirst().isAutomatic()).isEqualTo(!pacemakers);
        assertThat(WatchdogConfig.isReliedOn(config)).isEqualTo(pacemakers);
    }

    @Test
    void anInstalledAgentIsNotBelieved() throws Exception {
        Files.setPosixFilePermissions(Files.writeString(folder.resolve("fence_pcmk"), """
                #!/bin/sh
                echo '<resource-agent><parameters><parameter name="action"/></parameters>
                    <actions><action name="status"/><action name="reboot"/></actions></resource-agent>'
                """), PosixFilePermissions.fromString("rwx------"));
        var catalogue = new AgentCatalogue(List.of(folder));
        var method = config("fence_pcmk", "pcmk").nodes().getFirst().methods().getFirst();

        var outcome = new MethodRun(catalogue, "n1", method.devices(), _ -> { }).fence(new HashSet<>());

        assertThat(outcome.success()).isFalse();
        assertThat(outcome.why()).contains("Pacemaker");
        assertThat(new StatusCheck(catalogue, "n1").ask(method)).singleElement().matches(answer -> !answer.isKnown());
    }
}
