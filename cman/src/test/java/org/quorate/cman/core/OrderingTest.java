package org.quorate.cman.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.api.cman.CmanRequest;
import org.quorate.api.cman.NodeId;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.EpochId;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;

/** Group messages of release 0.3.0, which have no place. Node 1 orders the messages. */
class OrderingTest {
    private static final String GROUP = "fence";
    private static final byte[] PAYLOAD = {1};

    private final SimulatedCluster cluster = new SimulatedCluster();
    private EpochId epoch;

    @BeforeEach
    void formAGroupOfTwo() {
        var nodes = List.of(1, 2);
        nodes.forEach(node -> cluster.start(node, node, "test",
                SimulatedCluster.settings(1, nodes.size(), UnaryOperator.identity()), 0));
        cluster.view(nodes);
        cluster.settle();
        nodes.forEach(node -> cluster.ask(node, 1, new CmanRequest.JoinGroup(GROUP, false)));
        cluster.settle();
        cluster.told();
        // A message shows how its epoch is named.
        cluster.cut(2, 1);
        cluster.ask(2, 1, new CmanRequest.Send(GROUP, cluster.node(2).membership.epoch().number(), 0, PAYLOAD));
        cluster.settle();
        var sent = (MembershipEffect.SendTo) cluster.told().getFirst().effect();
        epoch = ((CmanMessage.Submit) sent.message()).epoch();
    }

    @Test
    void allOfAnOlderMemberAreOrdered() {
        receiveTwice(1, 2, new CmanMessage.Submit(epoch, GROUP, 0, PAYLOAD, 0));

        assertThat(hearers()).containsExactlyInAnyOrder(1, 1, 2, 2);
    }

    @Test
    void allOfAnOlderOrdererAreDelivered() {
        receiveTwice(2, 1, new CmanMessage.Ordered(epoch, new NodeId(1), GROUP, 0, PAYLOAD, 0));

        assertThat(hearers()).containsExactly(2, 2);
    }

    private void receiveTwice(int at, int from, CmanMessage message) {
        var event = new MembershipEvent.Received(cluster.node(from).peer, message);
        cluster.post(cluster.node(at), event);
        cluster.post(cluster.node(at), event);
        cluster.settle();
    }

    private List<Integer> hearers() {
        return cluster.told().stream().filter(told -> told.effect() instanceof MembershipEffect.TellClient)
                .map(SimulatedCluster.Told::node).toList();
    }
}
