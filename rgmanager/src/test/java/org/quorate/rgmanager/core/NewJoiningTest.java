package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.ManagerMembers;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.time.Moment;

/** A manager is in two epochs in a row, but has joined anew in between. */
class NewJoiningTest {
    private final CoreContext context = new CoreContext(1, Fixture.configuration(1, 2, "", ""), Moment.START, 1);

    private void install(long number, long firstJoining, long secondJoining) {
        context.members().install(new Epoch(number, List.of(member(1, firstJoining), member(2, secondJoining)), true, 2,
                2, List.of(), List.of(), List.of()));
        context.agreed(true);
    }

    private static Member member(int node, long joining) {
        return new Member(new NodeId(node), new NodeName("n" + node), 1, 1, 1,
                new TreeMap<>(Map.of(ManagerMembers.GROUP, joining)), List.of(), 0);
    }

    @Test
    void aShutdownEndsWithTheJoiningThatAnnouncedIt() {
        install(1, 10, 20);
        context.members().exits(2);
        install(2, 10, 20);
        assertThat(context.online()).containsExactly(1);

        install(3, 10, 21);

        assertThat(context.online()).containsExactly(1, 2);
    }

    @Test
    void aQuestionEndsWhoseAnswerWouldGoToAnEarlierJoining() {
        var calls = new PeerCalls(context);
        var results = new ArrayList<ServiceResult>();
        install(1, 10, 20);
        calls.ask(2, ServiceRequest.START, ServiceName.parse("a"), 0, RequestPurpose.PLAIN, "",
                end -> results.add(end.result()));
        install(2, 10, 21);
        calls.onAgreed();
        assertThat(results).isEmpty();

        install(3, 11, 21);
        calls.onAgreed();

        assertThat(results).containsExactly(ServiceResult.NO_NODE);
    }
}
