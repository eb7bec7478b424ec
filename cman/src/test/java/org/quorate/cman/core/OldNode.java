package org.quorate.cman.core;

import java.util.List;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.TakeoverState;
import org.quorate.cman.core.message.ViewId;
import org.quorate.cman.core.message.VotingReport;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.cman.core.state.LocalIdentity;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.state.MembershipEvent.Received;
import org.quorate.cman.core.voting.SelfFencing;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.event.ClusterEvent.GaveUp.Ground;

/** A stand-in for a cmand of a release that is too old. It reports, hears goodbyes, and can be killed. */
final class OldNode {
    private static final long EPOCH = 20;

    private final NodeReport report;
    private ViewId view = new ViewId("", 0);
    private int round;

    /** A running node is quorate and holds locks; any other has just started. */
    OldNode(LocalIdentity self, Settings settings, boolean running) {
        long last = running ? EPOCH : 0;
        var voting = self.rules() < NodeReport.FIRST_WITH_RECORDS ? null
                : new VotingReport(VotingHistory.BLANK, false, VotingHistory.BLANK, settings.forVoting(), List.of(),
                        List.of(), TakeoverState.NONE, List.of(), 0, 0, 0, SelfFencing.NONE);
        report = new NodeReport(self.peer(), self.id(), self.name(), self.incarnation(), self.cluster(),
                settings.version(), settings.expectedVotes(), settings.twoNode(), -1, running, running, running, last,
                last, List.of(), last, null, self.addresses(), 0, List.of(), self.rules(), false, voting);
    }

    List<MembershipEffect> on(MembershipEvent event) {
        return switch (event) {
            case MembershipEvent.ViewInstalled installed -> tell(installed.view(), 1);
            case Received(_, CmanMessage.Info info) when info.view().equals(view) && info.round() > round ->
                tell(view, info.round());
            case Received(var from, CmanMessage.Leaving(var goodbye)) -> List.of(
                    new MembershipEffect.Warn("hears the goodbye of " + goodbye.name()),
                    new MembershipEffect.SendTo(from, new CmanMessage.LeaveHeard(goodbye.left())));
            case Received(_, CmanMessage.Kill(_, _, var why)) ->
                    List.of(new MembershipEffect.Die(Ground.KILLED, "killed: " + why));
            default -> List.of();
        };
    }

    private List<MembershipEffect> tell(ViewId inView, int inRound) {
        view = inView;
        round = inRound;
        return List.of(new MembershipEffect.Multicast(new CmanMessage.Info(view, round, report, List.of())));
    }
}
