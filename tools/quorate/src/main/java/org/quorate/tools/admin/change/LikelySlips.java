package org.quorate.tools.admin.change;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Spelling;
import org.quorate.fencing.AgentMetadata;
import org.quorate.fencing.OldSpellings;

/** Typing mistakes in words that only the kernel or a fence agent can judge, so that the validator accepts them. */
record LikelySlips(Function<String, Optional<AgentMetadata>> fenceAgents) {
    /** Common options of mount(8), ext4(5), xfs(5) and nfs(5), and the valid ones that are one slip from them. */
    private static final Set<String> MOUNT_OPTIONS = Set.of("defaults", "noatime", "nodiratime", "relatime",
            "strictatime", "lazytime", "nodev", "noexec", "nosuid", "nouuid", "async", "sync", "wsync", "dirsync",
            "discard", "nodiscard", "barrier", "nobarrier", "errors", "commit", "user_xattr", "usrquota", "usrjquota",
            "grpquota", "grpjquota", "prjquota", "nfsvers", "retrans", "timeo", "nolock");

    /** A line for each slip that the draft brings. */
    List<String> added(Element active, Element draft) {
        var known = in(active).toList();
        return in(draft).filter(line -> !known.contains(line)).distinct().toList();
    }

    private Stream<String> in(Element cluster) {
        return Stream.concat(ofMounts(cluster), ofFenceDevices(cluster));
    }

    private static Stream<String> ofMounts(Element cluster) {
        return cluster.children("rm").flatMap(ServiceSettings::subtree)
                .filter(one -> List.of("fs", "clusterfs", "netfs").contains(one.name()))
                .flatMap(one -> Stream.of(one.attribute("options", "").split(",", -1)))
                .map(option -> option.split("=", 2)[0].strip())
                .flatMap(option -> Spelling.slip(option, MOUNT_OPTIONS).stream()
                        .map(hint -> "the mount option " + Problem.quoted(option) + " looks mistyped; " + hint));
    }

    private Stream<String> ofFenceDevices(Element cluster) {
        return ClusterConfig.despiteErrors(cluster).nodes().stream().flatMap(node -> node.methods().stream())
                .flatMap(method -> method.devices().stream()).flatMap(device -> {
                    var known = fenceAgents.apply(device.agent()).orElse(AgentMetadata.NONE).arguments();
                    return Stream.concat(device.own().stream(), device.shared().stream())
                            .map(setting -> OldSpellings.as(setting.name(), known))
                            .filter(name -> !known.contains(name.replace('-', '_')))
                            .flatMap(name -> Spelling.slip(name, known).stream().map(hint ->
                                    device.agentName() + " has no parameter " + Problem.quoted(name) + "; " + hint));
                });
    }
}
