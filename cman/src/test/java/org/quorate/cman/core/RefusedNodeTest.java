package org.quorate.cman.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.state.MembershipEffect.Multicast;
import org.quorate.cman.core.state.MembershipEffect.SendTo;
import org.quorate.cman.core.state.MembershipEvent;

/** A refused node of 0.3.0 or later counts itself as a member, and stores another record than the members do. */
class RefusedNodeTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);

    private final SimulatedCluster cluster = new SimulatedCluster();

    @ParameterizedTest
    @ValueSource(ints = {NodeReport.FIRST_WITH_RECORDS, NodeReport.BEFORE_LAST_RELEASE})
    void neverHearsThatTheMembersHaveStoredTheirRecord(int rules) {
        ALL.forEach(node -> start(node, NodeReport.RULES));
        cluster.view(ALL);
        cluster.settle();
        cluster.crash(3);
        var old = start(3, rules);
        old.standIn(false);
        cluster.told();

        cluster.view(ALL);
        cluster.settle();

        var effects = cluster.told().stream().map(SimulatedCluster.Told::effect).toList();
        assertThat(effects).noneMatch(effect -> effect instanceof Multicast(CmanMessage.Stored _));
        var sent = effects.stream().filter(effect -> effect instanceof SendTo(_, CmanMessage.Stored _))
                .map(SendTo.class::cast).toList();
        assertThat(sent).isNotEmpty().noneMatch(one -> one.equals(new SendTo(old.peer, one.message())));
        assertThat(cluster.node(1).membership.epoch().members()).hasSize(2);
        var stored = (CmanMessage.Stored) sent.getLast().message();
        assertThat(isToldAgain(cluster.node(2), stored)).isTrue();
        assertThat(isToldAgain(old, stored)).isFalse();
    }

    private boolean isToldAgain(SimulatedCluster.Node asker, CmanMessage.Stored stored) {
        cluster.post(cluster.node(1), new MembershipEvent.Received(asker.peer,
                new CmanMessage.AskStored(stored.view(), stored.round(), false)));
        cluster.settle();
        return cluster.told().stream().anyMatch(told -> told.effect() instanceof SendTo(_, CmanMessage.Stored _));
    }

    private SimulatedCluster.Node start(int node, int rules) {
        return cluster.start(node, node, "test", SimulatedCluster.settings(1, ALL.size(), UnaryOperator.identity()),
                0, 0, rules);
    }
}
