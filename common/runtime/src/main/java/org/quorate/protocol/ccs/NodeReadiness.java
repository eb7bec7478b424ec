package org.quorate.protocol.ccs;

import java.util.List;
import java.util.Objects;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.rgmanager.RgReply;

/**
 * The obstacles that a member would meet if it had to fence another and take over.
 *
 * @param unchecked why all or a part of this is not known; else empty
 * @param release   of its ccsd; empty if it is not known
 * @param file      how its cluster.conf departs from the active one; else empty
 * @param lacks     the agents, scripts, units, devices and mount points that services miss there
 * @param atBoot    the files by which a part of a service starts at boot there, outside the cluster
 * @param fencing   what does not work from there
 * @param overdue   the status checks that hang there
 * @param hung      its daemons that do not answer
 */
public record NodeReadiness(String node, String unchecked, String release, String file, List<Finding> lacks,
        List<Finding> atBoot, FenceReply.Failures fencing, List<RgReply.OverdueCheck> overdue, List<String> hung) {

    public NodeReadiness {
        lacks = lacks == null ? List.of() : List.copyOf(lacks);
        atBoot = atBoot == null ? List.of() : List.copyOf(atBoot);
        fencing = Objects.requireNonNullElse(fencing, FenceReply.Failures.NONE);
        overdue = overdue == null ? List.of() : List.copyOf(overdue);
        hung = hung == null ? List.of() : List.copyOf(hung);
    }

    /** A thing that concerns a service, such as {@code service:web}. */
    public record Finding(String service, String what) {}

    /** A node of which nothing is known. */
    public static NodeReadiness unknown(String node, String why) {
        return new NodeReadiness(node, why, "", "", null, null, null, null, null);
    }

    /** The same with a remark about its cluster.conf. */
    public NodeReadiness withFile(String remark) {
        return new NodeReadiness(node, unchecked, release, remark, lacks, atBoot, fencing, overdue, hung);
    }
}
