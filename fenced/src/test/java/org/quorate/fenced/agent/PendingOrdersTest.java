package org.quorate.fenced.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.fence.FenceDevice;
import org.quorate.protocol.cman.NodeName;
import org.quorate.time.Moment;

/** An order against node1 is abandoned, and some time later a node's device says "off". */
class PendingOrdersTest {
    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
            # agent           | node  | seconds | switched on | because
            fence_redfish     | node1 | 119     | true        | the order may have cut the power
            fence_redfish     | node1 | 120     | false       | no device is that slow
            fence_redfish     | node2 | 1       | false       | the order was for another node
            fence_vmware_rest | node1 | 1       | false       | the machine may be suspended
            """)
    void explainsOffForAWhile(String agent, String node, int seconds, boolean switchedOn, String because) {
        var plug = new FenceDevice("device", agent, List.of(), List.of());
        var orders = new PendingOrders();
        orders.abandon(new NodeName("node1"), List.of(plug), Moment.START);

        assertThat(orders.plugsOf(new NodeName(node), Moment.START.plus(Duration.ofSeconds(seconds))).contains(plug))
                .as(because).isEqualTo(switchedOn);
    }
}
