package org.quorate.cman.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Epoch;

class GatheredNewsTest {
    private static final int NODES = 13;
    private static final Duration APART = Duration.ofMillis(100);

    private final SimulatedCluster cluster = new SimulatedCluster();
    private long before;

    private void form(int rulesOfFirst) {
        nodes().forEach(node -> cluster.start(node, node, "test", settings(1), 0, 0,
                node == 1 ? rulesOfFirst : NodeReport.RULES));
        cluster.view(nodes().boxed().toList());
        cluster.settle();
        before = epoch().number();
    }

    @Test
    void daemonsThatJoinOneAfterTheOtherShareAnEpoch() {
        form(NodeReport.RULES);

        nodes().forEach(node -> {
            cluster.ask(node, 1, new CmanRequest.JoinGroup("fence", false));
            pass(APART);
        });
        pass(Duration.ofSeconds(1));

        assertThat(epoch().groupMembers("fence")).hasSize(NODES);
        assertThat(epoch().number()).isEqualTo(before + 1);
    }

    @Test
    void aDaemonThatLeavesIsToldAtOnce() {
        form(NodeReport.RULES);
        cluster.ask(2, 1, new CmanRequest.JoinGroup("fence", false));
        pass(Duration.ofSeconds(2));
        assertThat(epoch().groupMembers("fence")).hasSize(1);

        cluster.ask(2, 1, new CmanRequest.LeaveGroup("fence"));
        cluster.settle();

        assertThat(epoch().groupMembers("fence")).isEmpty();
    }

    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # rules of node 1 | expected by an order | in the new file | nodes that read it | epochs | because
          7 | 0  | 13 | 13 | 0 | only the version has changed
          7 | 0  | 14 | 13 | 1 | the votes have changed, and the last reader begins the epoch
          7 | 15 | 13 | 13 | 1 | an update restores the votes that an order has changed
          7 | 0  | 13 | 12 | 1 | a node has missed the update, and learns of it by an epoch
          6 | 0  | 13 | 13 | 0 | the last release hears of a version in the same way
        """)
    void anUpdateBeginsAnEpochOnlyIfItNeedsOne(int rules, int ordered, int expected, int readers, int epochs,
            String because) {
        form(rules);
        if (ordered > 0) {
            cluster.ask(1, 1, new CmanRequest.SetExpectedVotes(ordered));
            cluster.settle();
            before = epoch().number();
        }

        IntStream.rangeClosed(1, readers).forEach(node -> {
            cluster.post(cluster.node(node),
                    new MembershipEvent.ConfigurationRead(settings(2).withVotes(1, expected, false), false));
            pass(APART);
        });
        pass(Duration.ofSeconds(20));

        assertThat(epoch().number() - before).as(because).isEqualTo(epochs);
        assertThat(epoch().members()).filteredOn(member -> member.configVersion() == 2).hasSize(readers);
        assertThat(epoch().quorum()).isEqualTo(expected / 2 + 1);
        assertThat(cluster.told()).filteredOn(one -> one.node() > readers
                && one.effect() instanceof MembershipEffect.ReadConfiguration).hasSize(NODES - readers);
    }

    /** The record still names the older file, so this epoch takes the votes from the file before the order counts. */
    @Test
    void anOrderAfterAnUpdateWithoutAnEpochHolds() {
        form(NodeReport.RULES);
        nodes().forEach(node ->
                cluster.post(cluster.node(node), new MembershipEvent.ConfigurationRead(settings(2), false)));
        cluster.settle();

        cluster.ask(1, 1, new CmanRequest.SetExpectedVotes(15));
        cluster.settle();
        cluster.ask(2, 1, new CmanRequest.JoinGroup("fence", false));
        pass(Duration.ofSeconds(20));

        assertThat(epoch().number()).isEqualTo(before + 2);
        assertThat(epoch().quorum()).isEqualTo(8);
    }

    private static IntStream nodes() {
        return IntStream.rangeClosed(1, NODES);
    }

    private static Settings settings(int version) {
        return SimulatedCluster.settings(version, NODES, settings -> settings);
    }

    private Epoch epoch() {
        return cluster.node(NODES).membership.epoch();
    }

    private void pass(Duration time) {
        cluster.settle();
        cluster.pass(time);
    }
}
