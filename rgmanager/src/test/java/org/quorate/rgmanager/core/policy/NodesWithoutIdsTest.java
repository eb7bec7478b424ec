package org.quorate.rgmanager.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.Fixture;
import org.quorate.rgmanager.core.domain.FailoverDomain;
import org.quorate.rgmanager.core.tree.Xml;

/** In the RHEL 4 form of cluster.conf, rgmanager numbers the nodes as cmand does. */
class NodesWithoutIdsTest {
    private final ServiceConfiguration configuration = ServiceConfiguration.read(Xml.config("""
            <cluster name="c" config_version="1">
              <clusternodes>
                <clusternode name="a"/>
                <clusternode name="b"><fence><method name="1"><device name="pdu"/></method></fence></clusternode>
                <clusternode name="c" maintenance="1"/>
              </clusternodes>
              <fencedevices><fencedevice name="pdu" agent="fence_apc"/></fencedevices>
              <rm central_processing="1">
                <events><event name="e" class="node" node="b" file="/etc/cluster/e"/></events>
                <failoverdomains><failoverdomain name="d" restricted="1">
                  <failoverdomainnode name="b"/><failoverdomainnode name="c"/>
                </failoverdomain></failoverdomains>
                <service name="shop" domain="d"/>
              </rm>
            </cluster>"""), Fixture.rules());

    @Test
    void namesNodesByPosition() {
        assertThat(configuration.nodes()).isEqualTo(Map.of(1, "a", 2, "b", 3, "c"));
    }

    @Test
    void findsTheNodesOfDomainsAndEvents() {
        assertThat(configuration.domainOf(ServiceName.parse("shop")).orElseThrow().nodes())
                .extracting(FailoverDomain.Node::id).containsExactly(2, 3);
        assertThat(configuration.problems()).isEmpty();
    }

    @Test
    void knowsFenceDevicesAndMaintenance() {
        assertThat(configuration.hasFenceDevice(1)).isFalse();
        assertThat(configuration.hasFenceDevice(2)).isTrue();
        assertThat(configuration.maintained()).containsExactly(3);
    }
}
