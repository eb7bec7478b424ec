package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder.Ban;
import org.quorate.protocol.rgmanager.ServiceOrder.LiftBan;

/** Bans of a node for a service, in both modes of processing. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class BansTest extends OrderCases {
    BansTest(boolean central) {
        super(central);
    }

    @Test
    void banMovesAServiceAwayUntilItIsLifted() {
        start(PLAIN);

        give(new Ban(WEB, 1, 0));
        assertSettlesOn("web", 2);
        assertThat(cluster.why("web").nodes().getFirst().why())
                .isEqualTo("banned; clusvcadm --unban service:web -m n1 lifts that");
        world.calls.clear();
        assertThat(cluster.act(RELOCATE, "web", 1).why()).startsWith("n1: banned");
        assertThat(changes()).isEmpty();

        give(new LiftBan(WEB, 1));
        assertSettlesOn("web", 1);
    }

    @Test
    void banMovesAServiceWithoutPreferencesAndStopsItOnTheLastNode() {
        start("<service name='web'><script name='app'/></service>");
        give(new Ban(WEB, cluster.nodeOf("web"), 0));
        assertSettles();
        give(new Ban(WEB, cluster.nodeOf("web"), 0));
        assertSettles();

        assertThat(cluster.order(new Ban(WEB, cluster.nodeOf("web"), 0)).why()).startsWith("no member may run");
        assertSettlesOn("web", 0);
        give(new LiftBan(WEB, 0));
        assertSettles();
        assertThat(cluster.nodeOf("web")).isNotZero();
    }

    @Test
    void enableOnABannedNodeStartsElsewhere() {
        start(PLAIN);
        cluster.act(DISABLE, "web", 0);
        give(new Ban(WEB, 3, 0));

        assertThat(cluster.act(ENABLE, "web", 3).why()).startsWith("n3: banned");
        assertThat(cluster.act(ENABLE, "web", 0).owner()).isEqualTo(1);
    }

    @Test
    void banEndsByItselfAndLeavesNoValue() {
        start(PLAIN);
        give(new Ban(WEB, 1, 20));
        give(new Ban(WEB, 1, 60));
        cluster.pass(50);
        assertSettlesOn("web", 2);

        cluster.pass(12);

        assertSettlesOn("web", 1);
        assertThat(world.node(1).attributes.values()).noneMatch(value -> value.name().contains("ban"));
    }

    @Test
    void bansOutlastAPowerCutUnlessTheyEndMeanwhile() {
        start(PLAIN);
        give(new Ban(WEB, 1, 0));
        give(new Ban(WEB, 2, 60));

        cutAllPower(100);

        assertSettlesOn("web", 2);
    }

    @Test
    void banOfAFollowerMovesItsLeader() {
        start(PLAIN + FOLLOWER);

        give(new Ban(ServiceName.parse("vip"), 1, 0));

        assertSettlesOn("web", 2);
        assertSettlesOn("vip", 2);
    }

    @Test
    void banTakesThePrimaryAndTheInstanceOffANode() {
        start(REPLICATED);

        give(new Ban(DB, 1, 0));
        assertSettlesOn("db", 2);
        assertThat(world.databases.running()).containsExactly(2, 3);

        give(new LiftBan(DB, 1));
        assertSettles();
        assertThat(world.databases.running()).containsExactly(1, 2, 3);
    }

    private void cutAllPower(int seconds) {
        world.nodes().forEach(node -> {
            node.staysOff = true;
            world.crash(node);
        });
        cluster.pass(seconds);
        world.nodes().forEach(Node::boot);
        cluster.pass(30);
    }
}
