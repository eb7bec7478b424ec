package org.quorate.api.ccs.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.Member;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.NodeName;
import org.quorate.config.ClusterConfig;

/**
 * Another cluster.conf for the cluster that runs.
 *
 * @param epoch who is a member, and who failed and is not fenced yet
 * @param now   what is in force
 * @param next  what is to be
 */
public record ClusterChange(Epoch epoch, ClusterConfig now, ClusterConfig next) {
    /** The code of a refusal that an administrator may overrule. */
    public static final String UNSAFE = "EUNSAFE";

    /** What it does to the quorum. */
    public QuorumOutlook quorum() {
        return QuorumOutlook.of(epoch, now, next);
    }

    /** Why it must not come into force unless somebody insists, a line each. */
    public List<String> dangers() {
        var dangers = new ArrayList<String>();
        epoch.members().forEach(member -> identity(member.id(), member.name().name(), "is a member",
                "stop cman there first ('cman_tool leave remove' does it)").ifPresent(dangers::add));
        epoch.victims().forEach(victim -> {
            var name = victim.name().name();
            identity(victim.id(), name, "failed and is not fenced yet", "wait for its fencing (fence_tool ls), or make "
                    + "sure that it is off and run fence_ack_manual " + name).ifPresent(dangers::add);
            boolean had = now.node(name).filter(node -> !node.methods().isEmpty()).isPresent();
            if (had && next.node(name).filter(node -> node.methods().isEmpty()).isPresent()) {
                dangers.add(name + " failed and is not fenced yet, and has no fence method in this file; wait for its "
                        + "fencing");
            }
        });
        absentPeers().forEach(name -> dangers.add(name + " is absent and could take over by its old two_node file, "
                + "which this update outdates; let it rejoin first, or force the update if it will never start with "
                + "that file again"));
        var quorum = quorum();
        if (removesNeededDisk()) {
            dangers.add("the members need the quorum disk's votes, and would stop their services without it; "
                    + (quorum.absent().isEmpty() ? "lower its votes"
                            : "start " + String.join(" or ", quorum.absent())) + " first");
        } else if (quorum.dissolves()) {
            dangers.add("the members would have no majority of the new votes: " + quorum.presentThen()
                    + " votes present, " + quorum.neededThen() + " needed; " + (quorum.absent().isEmpty()
                            ? "check expected_votes and the quorum disk"
                            : "start " + String.join(" or ", quorum.absent()) + " first")
                    + ". After a forced update, the old votes stay until the members have that majority");
        }
        return List.copyOf(dangers);
    }

    /** The disk's votes end with the update, but the new votes need a majority of the old ones. */
    private boolean removesNeededDisk() {
        return QuorumOutlook.diskVotes(now) > 0 && QuorumOutlook.diskVotes(next) == 0 && epoch.quorate()
                && epoch.members().stream().mapToInt(Member::votes).sum() < epoch.quorum();
    }

    /** The nodes that would miss an update that adds a node to a two-node cluster, or ends two-node mode. */
    private List<String> absentPeers() {
        if (!now.cman().twoNode() || next.cman().twoNode() && now.nodeNames().containsAll(next.nodeNames())) {
            return List.of();
        }
        var members = epoch.names().stream().map(NodeName::name).toList();
        return now.nodeNames().stream().filter(name -> !members.contains(name)).toList();
    }

    private Optional<String> identity(NodeId id, String name, String state, String remedy) {
        var then = next.node(name);
        if (then.isEmpty()) {
            return Optional.of(name + " " + state + " and is missing in this file; " + remedy);
        }
        return then.get().id() == id.number() ? Optional.empty() : Optional.of(name + " " + state + " with nodeid "
                + id.number() + " and has nodeid " + then.get().id() + " in this file; " + remedy);
    }

    /** What else somebody should know before, a line each. */
    public List<String> notices() {
        var notices = new ArrayList<String>();
        var quorum = quorum();
        if (quorum.changes()) {
            notices.add(quorum.line());
        }
        var ring = RingSettings.differences(now, next);
        if (!ring.isEmpty()) {
            notices.add("These settings take effect only after all nodes have been stopped at the same time: "
                    + String.join(", ", ring) + ". Until then, a restarted node joins with the old settings.");
        }
        return List.copyOf(notices);
    }
}
