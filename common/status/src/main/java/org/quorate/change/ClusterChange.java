package org.quorate.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.change.Danger.Kind;
import org.quorate.config.ClusterConfig;
import org.quorate.config.KernelLocking;
import org.quorate.config.NodeConfig;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.resource.FileValue;
import org.quorate.config.resource.StoppedResource;
import org.quorate.config.validation.ClusterDeviceChange;
import org.quorate.config.validation.KernelRules;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.votes.PredictionVotes;

/**
 * Another cluster.conf for the cluster that runs.
 *
 * @param epoch who is a member, and who failed and is not fenced yet
 * @param now   what is in force
 * @param next  what is to be
 * @param then  cmand's count by the votes of {@code next}; empty if it is not known
 */
public record ClusterChange(Epoch epoch, ClusterConfig now, ClusterConfig next, Optional<PredictionVotes> then) {
    /** The code of a refusal that an administrator may overrule. */
    public static final String UNSAFE = "EUNSAFE";

    /** What it does to the quorum, if that is known. */
    public Optional<QuorumOutlook> quorum() {
        return then.map(votes ->
                new QuorumOutlook(epoch.votes(), epoch.quorum(), votes.present(), votes.needed(), absent(next)));
    }

    private List<String> absent(ClusterConfig file) {
        var members = epoch.names().stream().map(NodeName::name).toList();
        return file.nodes().stream().map(NodeConfig::name).filter(name -> !members.contains(name)).toList();
    }

    /** Why it must not come into force unless somebody insists, a line each. */
    public List<String> dangers() {
        return dangersWithKinds().stream().map(Danger::text).toList();
    }

    /** The same, each with its kind. */
    public List<Danger> dangersWithKinds() {
        var dangers = new ArrayList<Danger>();
        epoch.members().forEach(member -> identity(member.id(), member.name().name(), "is a member",
                "stop cman there first ('cman_tool leave remove' does it)").map(Kind.MEMBER::of)
                .ifPresent(dangers::add));
        epoch.victims().forEach(victim -> {
            var name = victim.name().name();
            identity(victim.id(), name, "failed and is not fenced yet", "wait for its fencing (fence_tool ls); only if "
                    + "that fails, make sure that it is off and run fence_ack_manual " + name).map(Kind.VICTIM::of)
                    .ifPresent(dangers::add);
            boolean had = now.node(name).filter(node -> node.hasMethod()).isPresent();
            if (had && next.node(name).filter(node -> !node.hasMethod()).isPresent()) {
                dangers.add(Kind.VICTIM.of(name + " failed and is not fenced yet, and has no fence method in this"
                        + " file; wait for its fencing"));
            }
        });
        absentPeers().forEach(name -> dangers.add(Kind.OUTDATED_NODE.of(name + " is absent and could take over by its"
                + " old two_node file, which this update outdates; let it rejoin first, or force the update if it will"
                + " never start with that file again")));
        if (addsNodeBehindMajority()) {
            dangers.add(Kind.OUTDATED_NODE.of(String.join(", ", absent(now)) + " are absent and could take over by"
                    + " their old cluster.conf, without fencing the new node; let one of them rejoin first, or force"
                    + " the update if they will never start with that file again"));
        }
        Stream.concat(ClusterDeviceChange.dangers(now, next).stream(),
                        KernelRules.dangers(now, next, !epoch.groupMembers(KernelLocking.GROUP).isEmpty()).stream())
                .map(Kind.SHARED_MOUNT::of).forEach(dangers::add);
        if (epoch.release() < Epoch.THIS_RELEASE && needsThisRelease(next) && !needsThisRelease(now)) {
            dangers.add(Kind.OUTDATED_NODE.of("a member runs release 0.6.0, which knows neither a stopped resource nor"
                    + " a parameter from a file; upgrade it first"));
        }
        var absent = absent(next);
        if (removesNeededDisk()) {
            dangers.add(Kind.QUORUM.of("the members need the quorum disk's votes, and would stop their services"
                    + " without it; " + (absent.isEmpty() ? "lower its votes" : "start " + String.join(" or ", absent))
                    + " first"));
        } else {
            quorum().filter(QuorumOutlook::dissolves).ifPresent(quorum -> dangers.add(Kind.QUORUM.of(
                    "the members would have no majority of the new votes: " + quorum.presentThen()
                    + " votes present, " + quorum.neededThen() + " needed; " + (absent.isEmpty()
                            ? "check expected_votes and the quorum disk"
                            : "start " + String.join(" or ", absent) + " first")
                    + ". After a forced update, the old votes stay until the members have that majority")));
        }
        return List.copyOf(dangers);
    }

    private static boolean needsThisRelease(ClusterConfig file) {
        return ServiceSettings.subtree(file.root()).anyMatch(element -> StoppedResource.isOne(element)
                || element.attributes().stream().anyMatch(one -> FileValue.pathIn(one.value()).isPresent()));
    }

    /** The disk's votes end with the update, but the new votes need a majority of the old ones. */
    private boolean removesNeededDisk() {
        return diskVotes(now) > 0 && diskVotes(next) == 0 && epoch.quorate()
                && epoch.members().stream().mapToInt(Member::votes).sum() < epoch.quorum();
    }

    private static int diskVotes(ClusterConfig config) {
        return QuorumDiskConfig.of(config).map(QuorumDiskConfig::votes).orElse(0);
    }

    /** The nodes that would miss an update that adds a node to a two-node cluster, or ends two-node mode. */
    private List<String> absentPeers() {
        if (!now.cman().twoNode() || next.cman().twoNode() && now.nodeNames().containsAll(next.nodeNames())) {
            return List.of();
        }
        return absent(now);
    }

    /** Whether the nodes that would not hear of a new node have most votes of their file. */
    private boolean addsNodeBehindMajority() {
        var absent = absent(now);
        int lead = now.nodes().stream().mapToInt(node -> absent.contains(node.name()) ? node.votes() : -node.votes())
                .sum();
        return !now.cman().twoNode() && lead > diskVotes(now) && !now.nodeNames().containsAll(next.nodeNames());
    }

    private Optional<String> identity(NodeId id, String name, String state, String remedy) {
        var later = next.node(name);
        if (later.isEmpty()) {
            return Optional.of(name + " " + state + " and is missing in this file; " + remedy);
        }
        return later.get().id() == id.number() ? Optional.empty() : Optional.of(name + " " + state + " with nodeid "
                + id.number() + " and has nodeid " + later.get().id() + " in this file; " + remedy);
    }

    /** What else somebody should know before, a line each. */
    public List<String> notices() {
        var notices = new ArrayList<String>();
        quorum().filter(QuorumOutlook::changes).map(QuorumOutlook::line).ifPresent(notices::add);
        var ring = RingSettings.differences(now, next);
        if (!ring.isEmpty()) {
            notices.add("These settings take effect only after all nodes have been stopped at the same time: "
                    + String.join(", ", ring) + ". Until then, a restarted node joins with the old settings.");
        }
        return List.copyOf(notices);
    }
}
