package org.quorate.agents.files;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.agents.ClusterMounts;
import org.quorate.agents.RmIndex;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.resource.FileValue;
import org.quorate.config.resource.HealthTarget;
import org.quorate.config.resource.NamedFiles;
import org.quorate.config.xml.Element;
import org.quorate.system.Paths;

/** The paths of each service that must be the same on its nodes. Nothing on a file system of the cluster is one. */
public final class FileRoots {
    private static final String OWN_UNITS = "/etc/systemd/system/";

    private final Paths paths;
    private final RmIndex index;
    private final ClusterMounts mounts;

    /** Why a path counts. */
    public enum Reason {
        /** cluster.conf names it, and it must exist. */
        NAMED,
        /** The readiness of a node already tells whether it exists. */
        SCRIPT,
        /** The administrator's unit file or drop-ins, which need not exist. */
        UNIT,
        /** A unit file that belongs to a package. It is compared, but never copied. */
        PACKAGED
    }

    /** A file or folder, by the name that it has on every node. */
    public record Root(Path path, Reason reason) {}

    /** Those of a cluster.conf. */
    public FileRoots(Element cluster, Paths paths) {
        this.paths = paths;
        index = new RmIndex(cluster.child("rm").orElse(cluster));
        mounts = ClusterMounts.of(cluster);
    }

    /** Whether the service's failover domain allows the node. */
    public boolean concern(ServiceSettings service, String node) {
        return index.runsOn(Optional.of(node), service.definition());
    }

    /** The roots of a service, none of which lies in another. */
    public List<Root> of(ServiceSettings service) {
        var all = resourcesOf(service).flatMap(this::of)
                .filter(root -> NamedFiles.fault(root.path().toString()).isEmpty())
                .filter(root -> !mounts.cover(root.path())).distinct()
                .sorted(Comparator.comparing(Root::path).thenComparing(Root::reason)).toList();
        return all.stream().filter(root -> all.stream().filter(other -> root.path().startsWith(other.path()))
                .findFirst().orElseThrow().equals(root)).toList();
    }

    /** The programs of a service's health checks, and the files of its values, that this node lacks. */
    public List<String> missingInputs(ServiceSettings service) {
        return Stream.concat(lacking(resourcesOf(service).flatMap(FileRoots::healthProgram), Files::isExecutable)
                        .map(path -> "program " + path),
                lacking(resourcesOf(service).flatMap(FileRoots::valueFiles), Files::exists)
                        .map(path -> "file " + path)).toList();
    }

    private Stream<Path> lacking(Stream<String> named, Predicate<Path> isThere) {
        return roots(named, Reason.NAMED).map(Root::path).distinct()
                .filter(path -> !mounts.cover(path) && !isThere.test(placeOf(path)));
    }

    private Stream<Element> resourcesOf(ServiceSettings service) {
        return ServiceSettings.subtree(service.use()).flatMap(use -> Stream.of(use, index.definition(use)));
    }

    private static Stream<String> healthProgram(Element resource) {
        return resource.attribute(HealthTarget.ATTRIBUTE).flatMap(HealthTarget::parse).stream()
                .flatMap(one -> one instanceof HealthTarget.Program own ? Stream.of(own.path()) : Stream.empty());
    }

    private static Stream<String> valueFiles(Element resource) {
        return resource.attributes().stream().flatMap(one -> FileValue.pathIn(one.value()).stream());
    }

    private Stream<Root> of(Element resource) {
        var program = healthProgram(resource).filter(path -> !path.matches("(/usr)?/s?bin/.*"));
        var values = valueFiles(resource);
        var script = resource.attribute("file").filter(_ -> resource.name().equals("script")).stream();
        var units = resource.attribute("unit").filter(unit -> resource.name().equals("systemd") && !unit.contains("/"))
                .map(unit -> unit.contains(".") ? unit : unit + ".service").stream().flatMap(this::ofUnit);
        return Stream.of(roots(Stream.of(NamedFiles.of(resource), program, values).flatMap(some -> some), Reason.NAMED),
                roots(script, Reason.SCRIPT), units).flatMap(some -> some);
    }

    /** An instance such as {@code app@1.service} takes its settings from the files of {@code app@.service} too. */
    private Stream<Root> ofUnit(String unit) {
        return Stream.of(unit, unit.replaceFirst("@.*\\.", "@.")).distinct().flatMap(name -> Stream.concat(
                roots(Stream.of(OWN_UNITS + name, OWN_UNITS + name + ".d"), Reason.UNIT),
                roots(Stream.of("/usr/local/lib", "/usr/lib", "/lib").map(folder -> folder + "/systemd/system/" + name),
                        Reason.PACKAGED).filter(root -> Files.exists(placeOf(root.path()))).limit(1)));
    }

    private static Stream<Root> roots(Stream<String> paths, Reason reason) {
        return paths.flatMap(path -> ClusterMounts.absolute(path).stream()).map(path -> new Root(path, reason));
    }

    /** Where a path is on this node. */
    Path placeOf(Path path) {
        return paths.at(path.toString());
    }

    /** Whether a file system of the cluster is mounted at a path or above it. */
    boolean isShared(Path path) {
        return mounts.cover(path);
    }
}
