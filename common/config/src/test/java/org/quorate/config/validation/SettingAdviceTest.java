package org.quorate.config.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.Problem;

/** Right settings that do not do here what somebody expects of them. */
class SettingAdviceTest {
    private static ClusterConfig file(String device, String attributes, String sections) {
        return ClusterConfig.read(("<cluster name='c' config_version='1'><clusternodes>"
                + "<clusternode name='a' nodeid='1'>"
                + "<fence><method name='1'><device name='d' " + attributes + "/></method></fence></clusternode>"
                + "<clusternode name='b' nodeid='2'/></clusternodes><fencedevices><fencedevice name='d' " + device
                + "/></fencedevices>" + sections + "</cluster>").getBytes(StandardCharsets.UTF_8)).config()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
        agent='fence_ipmilan'                | port='1'       |
        agent='fence_ipmilan' method='onoff' | port='1'       |
        agent='fence_ipmilan' method='cycle' | port='1'       | method-cycle
        agent='fence_ilo4'                   | method='cycle' | method-cycle
        agent='fence_apc' method='cycle'     | port='1'       |
        agent='fence_scsi'                   | port='1'       |
        """)
    void fencingThatMayLeaveANodeRunningIsNamed(String device, String attributes, String code) {
        List<Problem> found = SettingAdvice.of(file(device, attributes, ""));
        assertThat(found.stream().map(Problem::code).collect(Collectors.joining())).isEqualTo(code == null ? "" : code);
        assertThat(found).noneMatch(Problem::isError);
    }

    @Test
    void warnsAboutQuorumWhileQdiskdIsNotRunning() {
        assertThat(SettingAdvice.withoutQdiskd(file("agent='fence_x'", "", "<quorumd label='q'/>"))).singleElement()
                .satisfies(one -> assertThat(one.what()).endsWith("unless they have 2 of the nodes' 2 votes"));
        assertThat(SettingAdvice.withoutQdiskd(file("agent='fence_x'", "", ""))).isEmpty();
    }

    @Test
    void warnsAboutServicesThatCannotFailOver() {
        var nodes = "<cluster name='c' config_version='1'><clusternodes><clusternode name='a' nodeid='1'/>"
                + "<clusternode name='b' nodeid='2'/></clusternodes><rm>%s</rm></cluster>";
        var with = ClusterConfig.read(nodes.formatted("<service name='s'/>").getBytes(StandardCharsets.UTF_8));
        var without = ClusterConfig.read(nodes.formatted("").getBytes(StandardCharsets.UTF_8));
        assertThat(SettingAdvice.withoutFencing(with.config().orElseThrow())).isPresent();
        assertThat(SettingAdvice.withoutFencing(without.config().orElseThrow())).isEmpty();
        assertThat(SettingAdvice.withoutFencing(file("agent='fence_x'", "", "<rm><service name='s'/></rm>"))).isEmpty();
    }
}
