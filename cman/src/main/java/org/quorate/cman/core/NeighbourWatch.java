package org.quorate.cman.core;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.EpochId;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEffect.SendTo;
import org.quorate.cman.core.state.MembershipEffect.WakeAt;
import org.quorate.cman.core.state.MembershipEvent.NeighbourDue;
import org.quorate.time.Moment;

/**
 * The member with the next number, which this one looks after: a core that hangs between two epochs, while its
 * heartbeats go on, would be missed by nobody.
 */
final class NeighbourWatch {
    /** The epoch for which {@link #peer} was chosen; timers of other epochs are ignored. */
    private EpochId epoch = EpochId.NONE;
    /** Empty for a member that is alone. */
    private Optional<Peer> peer = Optional.empty();
    /** Whether it owes an answer. */
    private boolean asked;

    List<MembershipEffect> epochInstalled(EpochId newEpoch, List<NodeReport> nodes, Peer self, Moment now,
            Duration interval) {
        epoch = newEpoch;
        asked = false;
        var peers = nodes.stream().map(NodeReport::peer).toList();
        peer = Optional.of(peers.get((peers.indexOf(self) + 1) % peers.size())).filter(next -> !next.equals(self));
        return peer.isEmpty() ? List.of() : List.of(new WakeAt(now.plus(interval), new NeighbourDue(epoch)));
    }

    void heard(Peer from) {
        asked &= !peer.equals(Optional.of(from));
    }

    /** Whether it has not answered in time. */
    boolean hangs(EpochId of) {
        return asked && of.equals(epoch);
    }

    /** Asks it for what it has said already; it has to answer at once. */
    List<MembershipEffect> ask(EpochId of, Moment now, Duration interval) {
        if (!of.equals(epoch) || peer.isEmpty()) {
            return List.of();
        }
        asked = true;
        return List.of(new SendTo(peer.get(), new CmanMessage.AskInfo(epoch.view(), epoch.round())),
                new WakeAt(now.plus(interval), new NeighbourDue(epoch)));
    }
}
