package org.quorate.fenced.core;

import java.util.ArrayList;
import java.util.List;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEffect.LeaveOff;
import org.quorate.fenced.core.state.FenceEffect.SwitchOn;
import org.quorate.fencing.HoldOff;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeName;

/** The nodes that this node keeps off until a takeover ends. Which plugs it has really switched, the shell knows. */
final class HeldNodes {
    /** Nodes against which a method began with hold-off; no members, and empty outside takeovers. */
    private final List<NodeName> held = new ArrayList<>();
    /** What the current epoch asks for. */
    private HoldOff wanted = HoldOff.NO;
    /** Whether the current epoch has a takeover whose victims must stay off afterwards. */
    private boolean stayOff;

    /** Lets the nodes go once there is no takeover, be it completed or abandoned. */
    void install(Epoch epoch, List<FenceEffect> todo) {
        held.removeAll(epoch.names());
        if (!epoch.takeover().underWay() && !held.isEmpty()) {
            if (stayOff) {
                todo.add(new LeaveOff(held));
            } else {
                held.forEach(node -> todo.add(new SwitchOn(node)));
            }
            held.clear();
        }
        wanted = HoldOff.of(epoch);
        stayOff = epoch.takeover().stayOff();
    }

    /** A method begins; returns how it must switch. A held node stays held, even as the only victim that is left. */
    HoldOff begin(NodeName victim) {
        if (held.contains(victim)) {
            return wanted == HoldOff.NO ? HoldOff.IF_POSSIBLE : wanted;
        }
        if (wanted != HoldOff.NO) {
            held.add(victim);
        }
        return wanted;
    }
}
