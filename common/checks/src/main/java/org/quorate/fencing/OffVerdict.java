package org.quorate.fencing;

import java.util.List;
import org.quorate.config.NodeConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.fencing.StatusCheck.Answer;
import org.quorate.fencing.StatusCheck.State;
import org.quorate.protocol.cman.Epoch;

/** The meaning of a fence device's "off" in a test. fenced and the commands all judge by this. */
public enum OffVerdict {
    /** The device does not say "off", or the node is no member. */
    NONE,
    /** The device is in the node's {@code <unfence>}, and the node is still starting. */
    UNFENCING_DUE,
    /** The device is in the node's {@code <unfence>}, and the node works without the access that it gives. */
    NOT_UNFENCED,
    /** Another device calls the member on. With one method for each hypervisor, all but one are right to say "off". */
    OUTVOTED,
    /** No device calls the member on, so fencing could report success and leave it running. */
    WRONG_PLUG;

    /** How far a node has come into the cluster, in ascending order. */
    public enum Presence {
        /** It is no member. */
        ABSENT,
        /** It is a member outside the fence domain. A node unfences itself in this stage. */
        JOINING,
        /** It is in the fence domain. */
        JOINED;

        /** The presence of a node, named as in cluster.conf. */
        public static Presence of(Epoch epoch, String node) {
            return epoch.members().stream().filter(member -> member.name().name().equals(node)).findFirst()
                    .map(member -> member.isIn("fence") ? JOINED : JOINING).orElse(ABSENT);
        }
    }

    /**
     * Judges one answer.
     *
     * @param all the answers of all of the node's methods
     */
    public static OffVerdict of(Answer answer, List<Answer> all, NodeConfig node, Presence presence) {
        if (answer.state() != State.OFF || presence == Presence.ABSENT) {
            return NONE;
        }
        if (node.unfence().stream().anyMatch(device -> restores(device, answer.device()))) {
            return presence == Presence.JOINING ? UNFENCING_DUE : NOT_UNFENCED;
        }
        return StatusCheck.deniesRunning(all) ? WRONG_PLUG : OUTVOTED;
    }

    /** Unfencing by another port or key than that of the method would not change the answer. */
    private static boolean restores(FenceDevice unfence, FenceDevice plug) {
        return unfence.name().equals(plug.name()) && unfence.plug().own().stream().allMatch(setting -> plug.own()
                .stream().filter(other -> other.name().equals(setting.name())).allMatch(setting::equals));
    }

    /** Whether the test has failed. */
    public boolean isFault() {
        return this == NOT_UNFENCED || this == WRONG_PLUG;
    }

    /** The explanation and remedy for {@link #NOT_UNFENCED}. */
    public static String notUnfenced(String node) {
        return node + " runs, but is not unfenced, so shared storage may refuse its writes; run fence_node -U on "
                + node;
    }
}
