package org.quorate.fencing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.margin.Limit;
import org.quorate.margin.Timed;

class FenceLimitsTest {
    private static final AgentMetadata USUAL = new AgentMetadata(Map.of("action", "reboot", "login_timeout", "5",
            "power_timeout", "20", "shell_timeout", "3"), List.of(), Set.of("status", "off"), Optional.empty());

    @ParameterizedTest(name = "{7}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        usual | ""                | ""                | off    | 60  | power_timeout | 0  | the default is raised
        usual | ""                | ""                | status | 60  | login_timeout | 0  | a query waits for the login
        usual | ""                | power_timeout='9' | off    | 9   | power_timeout | 0  | the device's setting
        usual | delay='15'        | power_timeout='9' | off    | 24  | power_timeout | 15 | a delay comes on top
        usual | power_timeout='7' | power_timeout='9' | off    | 7   | ""            | 0  | the node's own setting
        other | ""                | ""                | off    | 120 | ""            | 0  | fenced kills the agent
        """)
    void aCallHasTheLimitThatASlowDeviceMeetsFirst(String agent, String own, String shared, String action, long seconds,
            String setting, long waits, String because) {
        var config = ClusterConfig.read("""
                <cluster name="c" config_version="1"><clusternodes><clusternode name="n1" nodeid="1">
                  <fence><method name="1"><device name="pdu" %s/></method></fence></clusternode></clusternodes>
                  <fencedevices><fencedevice name="pdu" agent="%s" %s/></fencedevices>
                </cluster>""".formatted(own, agent, shared).getBytes(UTF_8)).config().orElseThrow();
        var limits = new FenceLimits(config, name -> Optional.of(USUAL).filter(_ -> name.equals("usual")));

        assertThat(limits.of(new Timed(Timed.Kind.FENCE, "n1", "pdu", action, 0))).as(because)
                .isEqualTo(new Limit(seconds * 1000, setting, waits * 1000));
        assertThat(limits.of(new Timed(Timed.Kind.FENCE, "n1", "removed", action, 0))).isEqualTo(Limit.GONE);
    }
}
