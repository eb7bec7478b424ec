package org.quorate.agents;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.essential.Essentials;
import org.quorate.essential.EssentialsLookup;
import org.quorate.protocol.ccs.NodeReadiness.Finding;
import org.quorate.protocol.ccs.Obstacle;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.system.Paths;

/**
 * The result of comparing this machine's files with cluster.conf.
 *
 * @param lacks      what the services miss that may run here
 * @param atBoot     the files by which a part of any service starts at boot
 * @param fencing    the devices of other nodes whose agents are missing
 * @param obstacles  what else would fail in the start of a service that may run here
 * @param essentials the resources that name what a node lives on, each with whose that is
 */
public record Inspection(List<Finding> lacks, List<Finding> atBoot, List<FenceReply.FailedCheck> fencing,
        List<Obstacle> obstacles, List<Finding> essentials) {
    /** Nothing was found. */
    public static final Inspection NONE = new Inspection(List.of(), List.of(), List.of(), List.of(), List.of());

    /** Looks at the files, and so hangs with a file system that has one of them. */
    public static Inspection of(ClusterConfig config, String node, Paths paths, MissingPrograms programs)
            throws IOException {
        return of(config, node, paths, programs, _ -> true);
    }

    /** The same for some of the services, by their full names. */
    public static Inspection of(ClusterConfig config, String node, Paths paths, MissingPrograms programs,
            Predicate<String> services) throws IOException {
        var boot = new BootFiles(paths);
        var mounts = ClusterMounts.of(config.root());
        var mounted = MountTable.points(Path.of("/proc/self/mounts"));
        var known = new HashMap<String, Boolean>();
        var lacks = new ArrayList<Finding>();
        var atBoot = new ArrayList<Finding>();
        var obstacles = new ArrayList<Obstacle>();
        var index = new RmIndex(config.root().child("rm").orElse(config.root()));
        for (var service : ServiceSettings.allOf(config.root()).values().stream()
                .filter(one -> services.test(one.name())).toList()) {
            var parts = index.parts(service.use());
            // The cluster's own units and the system's mounts do start at boot, and must not be disabled.
            parts.stream().flatMap(part -> boot.starter(part)
                            .filter(_ -> Essentials.BY_NAME.among(EssentialsLookup.claims(part)).isEmpty()).stream())
                    .distinct().forEach(file -> atBoot.add(new Finding(service.name(), file.toString())));
            if (index.runsOn(Optional.of(node), service.definition())) {
                var missing = new LinkedHashSet<>(programs.ofService(parts, mounts, known, false).keySet());
                for (var part : parts) {
                    ClusterMounts.pointOf(part).filter(point -> mounts.isBlocked(point, mounted))
                            .ifPresent(point -> missing.add("directory " + point));
                }
                missing.forEach(what -> lacks.add(new Finding(service.name(), what)));
                obstacles.addAll(MissingPrograms.obstacles(service.name(), parts, mounts));
            }
        }
        return new Inspection(lacks, atBoot, withoutAgents(config, node, programs), obstacles, List.of());
    }

    /** Looks only for resources that name what a node lives on. */
    public static Inspection ofEssentials(ClusterConfig config, EssentialsLookup survey) {
        return new Inspection(List.of(), List.of(), List.of(), List.of(),
                EssentialFindings.byService(config.root(), survey));
    }

    /** The findings of both. */
    public Inspection and(Inspection other) {
        return new Inspection(both(lacks, other.lacks), both(atBoot, other.atBoot), both(fencing, other.fencing),
                both(obstacles, other.obstacles), both(essentials, other.essentials));
    }

    private static <T> List<T> both(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static List<FenceReply.FailedCheck> withoutAgents(ClusterConfig config, String self,
            MissingPrograms programs) {
        return config.nodes().stream().filter(node -> !node.name().equals(self)).flatMap(node -> node.methods().stream()
                .flatMap(method -> method.devices().stream()).filter(device -> !device.needsPacemaker())
                .filter(device -> !device.agentName().equals("fence_manual") && !programs.hasFenceAgent(device.agent()))
                .map(device -> new FenceReply.FailedCheck(node.name(), device.name(), false,
                        self + " has no fence agent " + device.agent(), 0))).distinct().toList();
    }
}
