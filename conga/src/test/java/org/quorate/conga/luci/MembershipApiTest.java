package org.quorate.conga.luci;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.conga.client.RicciClient;

class MembershipApiTest {
    @Test
    void aNewClusterHasTheSettingsOfQuorateSetup() {
        var agents = new TreeMap<String, RicciClient.Address>();
        agents.put("n1", null);
        var config = MembershipApi.initial(new MembershipApi.NewCluster("shop", "", true, false, false, agents));
        assertThat(config.root().child("rm").orElseThrow().attribute("keep_orders")).hasValue("1");
        assertThat(config.root().child("rm").orElseThrow().attribute("stop_failure")).hasValue("fence");
        assertThat(config.root().child("cman").orElseThrow().attribute("transport")).hasValue("udpu");
    }
}
