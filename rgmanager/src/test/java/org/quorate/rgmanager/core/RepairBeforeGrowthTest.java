package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.protocol.rgmanager.ServiceRequest;

/** An update gives a running service an address that a frozen service still has on another node. */
class RepairBeforeGrowthTest {
    private static final String SERVICES = """
            <service name="old">%s<script name="old"/></service>
            <service name="new"><script name="part" __independent_subtree="1"/>%s</service>""";
    private static final String ADDRESS = "<ip address='10.0.0.1'/>";

    @Test
    void repairOfAnotherResourceDoesNotStartTheAddress() {
        var cluster = new ServiceWorld(false, SERVICES.formatted(ADDRESS, ""));
        cluster.pass(10);
        assertThat(cluster.nodeOf("old")).isNotEqualTo(cluster.nodeOf("new"));
        cluster.act(ServiceRequest.FREEZE, "old", 0);
        cluster.update(SERVICES.formatted("", ADDRESS));
        cluster.pass(1);
        cluster.world.calls.clear();

        cluster.world.exitCodes.put("status ip:10.0.0.1", 0);
        cluster.world.exitCodes.put("status script:part", 1);
        cluster.pass(15);

        assertThat(cluster.world.calls).anyMatch(call -> call.agent().line().contains("stop"))
                .noneMatch(call -> call.agent().operation().equals("start") && call.agent().type().equals("ip"));
    }
}
