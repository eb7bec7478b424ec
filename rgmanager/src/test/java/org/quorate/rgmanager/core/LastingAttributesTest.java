package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.FORCE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** The attributes of replicas that must outlast a restart of all nodes. */
class LastingAttributesTest extends OnThreeDatabases {
    @Test
    void staleNodeThatStartsAloneWaitsForTheOtherOrForTheAdministrator() {
        start();
        for (int node : List.of(3, 2, 1)) {
            world.node(node).tell(new ServicesEvent.EndAsked());
            cluster.pass(10);
        }
        world.startManager(world.node(2));
        world.startManager(world.node(3));
        cluster.pass(60);
        assertPrimary(0, 2, 3);
        assertThat(cluster.why("db").waitsFor()).contains("n1 may have newer data");

        assertThat(cluster.act(FORCE, "db", 3).owner()).isEqualTo(3);
        assertPrimary(3, 2, 3);
    }

    @Test
    void instancesThatWereShownOlderValuesStartAnewBeforeAnyIsPromoted() {
        start();
        List.of(3, 2).forEach(node -> world.crashManager(world.node(node)));
        cluster.pass(5);
        databases.write(world.node(1), NodeAttribute.of(0, "sync", true, Optional.of("none")), _ -> { });
        cluster.pass(5);
        world.node(1).tell(new ServicesEvent.EndAsked());
        cluster.pass(10);
        List.of(3, 2).forEach(node -> world.startManager(world.node(node)));
        cluster.pass(60);
        assertPrimary(0, 2, 3);
        databases.calls.clear();

        world.startManager(world.node(1));
        cluster.pass(60);

        assertThat(databases.promoted()).as(cluster::story).hasSize(1);
        assertThat(databases.calls.stream().takeWhile(call -> !call.matches("n. promote")))
                .contains("n2 stop", "n3 stop");
    }

    @Test
    void hungDiskOfOneManagerHoldsUpNoWrite() {
        start();
        world.node(3).diskDelay = Duration.ofHours(1);
        world.crashManager(world.node(2));
        world.startManager(world.node(2));
        cluster.pass(3);
        var answers = new ArrayList<Boolean>();

        databases.write(world.node(1), NodeAttribute.of(0, "sync", true, Optional.of("n2")),
                answer -> answers.add(answer.written()));
        cluster.pass(1);

        assertThat(answers).containsExactly(true);
    }

    @Test
    void oneOfTwoNodesStoresNothingUntilItHasFencedTheOther() {
        cluster = new ServiceWorld(4, 2, false, DB.formatted(""));
        world = cluster.world;
        cluster.pass(30);
        world.twoNode = true;
        world.fencingFails = true;
        world.crash(world.node(2));
        cluster.pass(10);
        var answers = new ArrayList<Boolean>();

        world.databases.write(world.node(1), NodeAttribute.of(0, "sync", true, Optional.of("none")),
                answer -> answers.add(answer.written()));
        cluster.pass(30);

        assertThat(cluster.status().ready()).isTrue();
        assertThat(answers).isEmpty();
        assertThat(world.node(1).attributes.view()).containsExactly(1, 2);
        world.powerCycle(world.node(2));
        cluster.pass(1);
        assertThat(answers).containsExactly(true);
    }

    @Test
    void threeOfFiveNodesAllStoreAnAttributeBecauseAnyOfThemMayReturnWithTheOtherTwo() {
        cluster = new ServiceWorld(4, 5, false, DB.formatted(""));
        world = cluster.world;
        cluster.pass(30);
        List.of(4, 5).forEach(node -> world.node(node).tell(new ServicesEvent.EndAsked()));
        cluster.pass(10);
        world.node(3).diskDelay = Duration.ofSeconds(5);
        var answers = new ArrayList<Boolean>();

        world.databases.write(world.node(1), NodeAttribute.of(0, "sync", true, Optional.of("n2")),
                answer -> answers.add(answer.written()));

        cluster.pass(4);
        assertThat(answers).isEmpty();
        cluster.pass(2);
        assertThat(answers).containsExactly(true);
    }

    @Test
    void lastingAttributeIsOnMostDisksWhenItsWriteReturnsAndOutlastsARestartOfAll() {
        start();
        var stale = NodeAttribute.of(3, "status", true, Optional.of("stale"));
        var disks = new ArrayList<Long>();
        databases.write(world.node(1), stale, _ -> disks.add(world.nodes().stream()
                .filter(node -> node.attributes.values().contains(stale)).count()));
        cluster.pass(1);
        assertThat(disks).singleElement().matches(count -> count >= 2);

        world.nodes().forEach(world::crashManager);
        world.nodes().forEach(world::startManager);
        cluster.pass(60);

        assertThat(cluster.why("db").nodes().getLast().why()).contains("status=stale");
        assertThat(databases.promoted()).hasSize(1);
    }
}
