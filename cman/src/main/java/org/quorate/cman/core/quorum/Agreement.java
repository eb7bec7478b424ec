package org.quorate.cman.core.quorum;

import java.util.List;
import org.quorate.api.cman.Member;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.VoteChange;

/** The result of an exchange. Every member computes the same from the reports. */
public interface Agreement {
    /** Who is a node of this cluster. */
    Admission admission();

    /** Who goes on, and who must exit. */
    Survivors survivors();

    /** The votes. */
    Tally tally();

    /** The administrators' changes that are in force with it. */
    List<VoteChange> changes();

    /** The number of the epoch. */
    default long number() {
        return admission().nextEpoch();
    }

    /** The members' reports, in the order of their ids. */
    default List<NodeReport> nodes() {
        return survivors().nodes();
    }

    /** Whether the members may act. */
    default boolean quorate() {
        return tally().quorate();
    }

    /** The members as the daemons see them. */
    default List<Member> members() {
        var votes = tally().members();
        return nodes().stream().map(node -> new Member(node.id(), node.name(), node.incarnation(), votes.get(node.id()),
                node.configVersion(), node.groups(), node.addresses(), node.joinedAtMillis())).toList();
    }

    /** The version of cluster.conf that all these nodes use; 0 while they differ. */
    static int version(List<NodeReport> nodes) {
        int version = nodes.getFirst().configVersion();
        return nodes.stream().allMatch(node -> node.configVersion() == version) ? version : 0;
    }
}
