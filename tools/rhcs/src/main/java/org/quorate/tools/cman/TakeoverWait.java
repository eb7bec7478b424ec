package org.quorate.tools.cman;

import java.util.List;
import java.util.Optional;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.Takeover;

/** The wait of members that become quorate only when the absent nodes have joined or are fenced. */
public final class TakeoverWait {
    static final String FENCE_DOMAIN = "fence";

    private TakeoverWait() {}

    /** Whether the members of this epoch are in that wait. */
    public static boolean isOn(Epoch epoch) {
        return epoch.takeover().kind() == Takeover.Kind.WAITING;
    }

    /** The names of the victims that are not reported as off yet. */
    public static List<String> unfenced(Epoch epoch) {
        return epoch.victims().stream().filter(victim -> !epoch.takeover().off().contains(victim.id()))
                .map(victim -> victim.name().name()).toList();
    }

    /**
     * The note with which a wait for quorum ends early; empty if it goes on. Scripts start fenced after that wait, so
     * they would never get the fencing that brings quorum.
     */
    public static Optional<String> skipsQuorum(Epoch epoch, NodeId self) {
        return epoch.member(self).filter(member -> isOn(epoch) && !member.isIn(FENCE_DOMAIN)).map(_ ->
                "continuing without quorum: this node must be in the fence domain to fence "
                        + String.join(", ", epoch.victims().stream().map(victim -> victim.name().name()).toList()));
    }

    /** The advice that ends the wait at once. Members that have lost their voting records may have no votes. */
    public static String override(Epoch epoch) {
        return "switch off all absent nodes with cman_tool expected -e " + Math.max(1, epoch.votes());
    }
}
