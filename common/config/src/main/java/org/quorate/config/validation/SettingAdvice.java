package org.quorate.config.validation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Problems;
import org.quorate.config.xml.Section;

/** Warnings about valid settings that may not do what is expected: unreliable fencing, an idle quorum disk. */
public final class SettingAdvice {
    /** They report success while the node may still run, or run again, when its power is only cycled. */
    private static final Set<String> BY_BMC = Set.of("fence_ipmilan", "fence_ilo3", "fence_ilo4", "fence_ilo5",
            "fence_imm", "fence_idrac");

    private SettingAdvice() {}

    /** Those that follow from the file alone, by place. */
    public static List<Problem> of(ClusterConfig config) {
        Problems problems = new Problems();
        Section cluster = Section.of(config.root(), problems);
        check(cluster, config);
        return problems.inOrder();
    }

    private static void check(Section cluster, ClusterConfig config) {
        for (Section device : cluster.child("fencedevices").children("fencedevice")) {
            device.text("agent").ifPresent(agent -> cycles(device, agent));
        }
        Map<String, String> agents = new TreeMap<>();
        config.fenceDevices().forEach(device -> agents.putIfAbsent(device.name(), device.agent()));
        for (Section node : cluster.child("clusternodes").children("clusternode")) {
            for (Section method : node.child("fence").children("method")) {
                for (Section device : method.children("device")) {
                    device.text("name").map(agents::get).ifPresent(agent -> cycles(device, agent));
                }
            }
        }
    }

    /** What somebody ought to know whose services no node can take over by itself; empty where one can. */
    public static Optional<String> withoutFencing(ClusterConfig config) {
        boolean fenced = WatchdogConfig.of(config).isPresent()
                || config.nodes().stream().anyMatch(NodeConfig::hasMethod);
        boolean services = config.root().child("rm").stream()
                .anyMatch(rm -> rm.child("service").isPresent() || rm.child("vm").isPresent());
        return fenced || !services || config.nodes().size() < 2 ? Optional.empty()
                : Optional.of("No clusternode has a fence method: when a node fails, its services wait until an "
                        + "administrator runs fence_ack_manual. Add fencedevices, and a method to each node.");
    }

    /** The consequences of a configured quorum disk on a node where qdiskd is not running. */
    public static List<Problem> withoutQdiskd(ClusterConfig config) {
        Problems problems = new Problems();
        if (QuorumDiskConfig.of(config).filter(disk -> disk.votes() > 0).isPresent()) {
            int votes = config.nodes().stream().mapToInt(NodeConfig::votes).sum();
            Section.of(config.root(), problems).child("quorumd").warning("qdisk-absent",
                    "qdiskd is not running on this node: without the disk, survivors stop their services unless they"
                            + " have " + (config.cman().expectedVotes() / 2 + 1) + " of the nodes' " + votes + " votes",
                    "run mkqdisk or install arbiter.key; qdiskd starts with cman, or with the update that adds it");
        }
        return problems.inOrder();
    }

    private static void cycles(Section device, String agent) {
        if (BY_BMC.contains(agent) && device.text("method").filter("cycle"::equals).isPresent()) {
            device.warning("method-cycle", device.subject() + " has method \"cycle\": " + agent
                    + " reports success before the node is off, so its services could run twice",
                    "use method=\"onoff\"");
        }
    }
}
