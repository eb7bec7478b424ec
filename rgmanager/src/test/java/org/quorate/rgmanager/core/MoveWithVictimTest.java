package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.rgmanager.core.JobCluster.CENTRAL;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** A healthy service is to move while a node that cannot be fenced may have mastered its locks. */
class MoveWithVictimTest {
    private static final String DOMAIN = "<failoverdomains><failoverdomain name='order' ordered='1'>"
            + "<failoverdomainnode name='n1' priority='1'/><failoverdomainnode name='n2' priority='2'/>"
            + "</failoverdomain></failoverdomains>";

    private JobCluster cluster;

    /** The service runs on n2 while n1 has no manager, and n4 is a victim that had none either. */
    private void strand(String rm) {
        cluster = new JobCluster(4, rm, "domain='order'", DOMAIN);
        cluster.world.node(1).tell(new ServicesEvent.EndAsked());
        cluster.world.node(4).tell(new ServicesEvent.EndAsked());
        cluster.pass(5);
        cluster.world.fencingFails = true;
        cluster.world.crash(cluster.world.node(4));
        cluster.pass(5);
        assertThat(cluster.record().owner()).isEqualTo(2);
    }

    private void assertMovesOnlyAfterTheFencing(long startsBefore) {
        cluster.pass(100);
        assertThat(cluster.starts()).as(cluster::log).isEqualTo(startsBefore);
        assertThat(cluster.runsOn()).containsExactly(2);
        assertThat(cluster.log()).contains("it might not start again before n4 is fenced");

        // No membership change may follow that would have the service placed anyway.
        cluster.world.node(4).victim = false;
        cluster.world.membership.settle(cluster.world.node(4));
        cluster.pass(5);

        assertThat(cluster.runsOn()).as(cluster::log).hasSize(1).doesNotContain(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", CENTRAL})
    void relocationIsRefused(String rm) {
        strand(rm);

        var answer = cluster.act(RELOCATE, 3);

        assertThat(answer.result()).isEqualTo(ServiceResult.FENCING);
        assertThat(answer.why()).contains("keeps running", "n4 is fenced");
        assertThat(cluster.runsOn()).containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", CENTRAL})
    void failbackIsPostponed(String rm) {
        strand(rm);

        cluster.world.startManager(cluster.world.node(1));

        assertMovesOnlyAfterTheFencing(cluster.starts());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", CENTRAL})
    void maintenanceIsPostponed(String rm) {
        strand(rm);

        cluster.world.configure(() -> Fixture.maintained(2, 4, rm,
                "<service name='job' domain='order'><script name='job'/></service>" + DOMAIN, 2));

        assertMovesOnlyAfterTheFencing(cluster.starts());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", CENTRAL})
    void failedCheckStillRecovers(String rm) {
        strand(rm);
        long before = cluster.starts();

        cluster.kill(2);
        cluster.pass(20);

        assertThat(cluster.starts()).isEqualTo(before + 1);
    }
}
