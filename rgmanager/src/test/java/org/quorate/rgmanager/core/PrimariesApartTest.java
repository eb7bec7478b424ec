package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code apart} between services with primaries keeps the primaries apart, and not the replicas. */
class PrimariesApartTest {
    private static final List<String> NAMES = List.of("a", "b", "c");

    private static String service(String name, String apart) {
        return ("<service name='%1$s' instances='all' apart='%2$s'><script name='%1$s-replica' file='/%1$s-replica'/>"
                + "<primary><script name='%1$s' file='/%1$s'/></primary></service>").formatted(name, apart);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachNodeGetsOnePrimaryAndALostOneWaitsForAFreeNode(boolean central) {
        var cluster = new ServiceWorld(central, service("a", "b") + service("b", "c") + service("c", "a"));
        cluster.pass(60);
        var before = NAMES.stream().map(cluster::nodeOf).toList();
        assertThat(before).as(cluster::story).containsExactlyInAnyOrder(1, 2, 3);

        cluster.act(RELOCATE, "a", before.get(1));
        cluster.pass(20);
        assertThat(NAMES.stream().map(cluster::nodeOf)).as(cluster::story).isEqualTo(before);

        cluster.world.node(3).staysOff = true;
        cluster.world.crash(cluster.world.node(3));
        cluster.pass(60);
        assertThat(NAMES.stream().map(cluster::nodeOf)).as(cluster::story).containsExactlyInAnyOrder(0, 1, 2);

        cluster.act(DISABLE, NAMES.get(before.indexOf(1)), 0);
        cluster.pass(30);
        assertThat(cluster.nodeOf(NAMES.get(before.indexOf(3)))).as(cluster::story).isEqualTo(1);
    }
}
