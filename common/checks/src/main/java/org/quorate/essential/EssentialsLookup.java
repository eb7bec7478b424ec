package org.quorate.essential;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.host.LocalHost;
import org.quorate.config.host.LocalNode;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.Element;

/**
 * Finds out on this machine which claims are {@link Essentials}. It waits a limited time for the name server, and looks
 * at no file system of a service. Any thread but a core's may ask.
 */
public final class EssentialsLookup {
    /** The wait for the name server, unless the caller is in a hurry. */
    public static final Duration LOOKUP_LIMIT = Duration.ofSeconds(1);
    /** Each name costs a thread. This is far more than the largest cluster has. */
    private static final int MOST_NAMES = 512;
    private static final List<String> UNIT_FOLDERS =
            List.of("/etc/systemd/system", "/run/systemd/system", "/usr/lib/systemd/system", "/lib/systemd/system");

    private final Path root;
    private final NameLookups names;
    private final Optional<String> node;

    /**
     * A survey of the machine below a folder.
     *
     * @param node the node that the machine is; empty to find that out
     */
    public EssentialsLookup(Path root, LocalHost.Resolver resolver, Duration lookupLimit, Optional<String> node) {
        this.root = root;
        this.node = node;
        names = new NameLookups(resolver, lookupLimit);
    }

    /** For a command, on a machine that may be no node. */
    public static EssentialsLookup ofThisMachine() {
        return new EssentialsLookup(Path.of("/"), LocalHost::resolve, LOOKUP_LIMIT, Optional.empty());
    }

    /** For a daemon of this node. */
    public static EssentialsLookup ofNode(String node, Duration lookupLimit) {
        return new EssentialsLookup(Path.of("/"), LocalHost::resolve, lookupLimit, Optional.of(node));
    }

    /** The elements of a cluster.conf that may define a resource. */
    public static Stream<Element> definitions(Element cluster) {
        return cluster.children("rm").flatMap(rm -> rm.children().stream())
                .filter(one -> !one.name().equals("resource-defaults")).flatMap(ServiceSettings::subtree)
                .filter(one -> one.attribute("ref").isEmpty());
    }

    /** The claims of the resource that an element defines. */
    public static List<Claim> claims(Element resource) {
        return Claim.of(resource.name(), name -> resource.attribute(name, ""));
    }

    /** Surveys the resources of a cluster.conf, which may have errors. */
    public Essentials of(Element cluster) {
        return of(cluster, definitions(cluster).flatMap(one -> claims(one).stream()).toList());
    }

    /** Surveys these claims, with the hosts of a cluster.conf. */
    public Essentials of(Element cluster, Collection<Claim> claims) {
        var found = new HashMap<Claim, Essential>();
        var hosts = ClusterHosts.of(cluster);
        if (claims.stream().anyMatch(claim -> claim.kind() == Claim.Kind.ADDRESS)) {
            addAddresses(hosts, found);
        }
        var mounts = MountView.read(root);
        claims.forEach(claim -> behindLinks(claim, mounts).flatMap(real -> SystemNames.whose(real).stream()
                        .map(whose -> new Essential(claim, "which leads to " + real.value() + ", " + whose, "")))
                .findFirst().ifPresent(essential -> found.put(claim, essential)));
        var contents = contents(claims.stream().filter(Claim::isOfDisk).toList(), mounts);
        var self = contents.isEmpty() ? node : node.or(() -> identify(cluster, hosts));
        contents.forEach((claim, content) -> found.put(claim, new Essential(claim,
                "which holds " + content + " of " + self.map(name -> "node " + name).orElse("this machine"),
                self.orElse(""))));
        return new Essentials(found, self);
    }

    private void addAddresses(List<ClusterHosts.Host> hosts, Map<Claim, Essential> found) {
        lookUp(hosts);
        for (var host : hosts) {
            // Of two hosts with one address, this node counts, so that its address is never taken for another's.
            Stream.concat(Claim.address(host.name()).stream(), names.addresses(host.name()).stream().map(Claim::of))
                    .forEach(claim -> found.merge(claim, new Essential(claim, host.whose(), host.node()),
                            (first, later) -> node.equals(Optional.of(later.node()))
                                    && !first.node().equals(later.node()) ? later : first));
        }
    }

    private void lookUp(List<ClusterHosts.Host> hosts) {
        names.refresh(hosts.stream().map(ClusterHosts.Host::name).filter(name -> Claim.address(name).isEmpty())
                .distinct().limit(MOST_NAMES).toList());
    }

    /** The same claim under the names that its symbolic links lead to. An alias of a unit is such a link. */
    private static Stream<Claim> behindLinks(Claim claim, MountView mounts) {
        return switch (claim.kind()) {
            case MOUNT_POINT, SCRIPT -> Stream.of(new Claim(claim.kind(),
                    mounts.resolve(Path.of(claim.value())).toString()));
            case UNIT -> UNIT_FOLDERS.stream().flatMap(folder -> Claim.absolute(folder + "/" + claim.value()).stream())
                    .map(file -> Claim.unit(String.valueOf(mounts.resolve(file).getFileName())));
            case ADDRESS, DEVICE, VOLUME_GROUP -> Stream.empty();
        };
    }

    private static Map<Claim, String> contents(List<Claim> disks, MountView mounts) {
        var contents = new HashMap<Claim, String>();
        if (!disks.isEmpty()) {
            var system = new SystemDisks(mounts);
            disks.forEach(claim -> system.content(claim).ifPresent(content -> contents.put(claim, content)));
        }
        return contents;
    }

    private Optional<String> identify(Element cluster, List<ClusterHosts.Host> hosts) {
        lookUp(hosts.stream().filter(host -> !host.node().isEmpty()).toList());
        try {
            var system = LocalHost.ofSystem();
            var host = new LocalHost(system.name(), system.addresses(), name -> Claim.address(name).isPresent()
                    ? LocalHost.resolve(name) : names.addresses(name));
            return LocalNode.find(ClusterConfig.despiteErrors(cluster).nodes(), host, LocalNode.Wish.NONE)
                    instanceof LocalNode.Answer.Found self ? Optional.of(self.node().name()) : Optional.empty();
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    /**
     * The state of a resource's mount point.
     *
     * @param asClaimed whether the system disk or the export that the resource names is mounted there
     * @param afterBoot whether a disk or an export is mounted there that the boot does not mount
     */
    public record MountState(boolean asClaimed, boolean afterBoot) {}

    /** Looks at the mount point among these claims, as it is now; empty if there is none among them. */
    public Optional<MountState> mountState(List<Claim> claims) {
        return claims.stream().filter(claim -> claim.kind() == Claim.Kind.MOUNT_POINT).findFirst().map(point -> {
            var mounts = MountView.read(root);
            var mount = mounts.byPoint().get(mounts.resolve(Path.of(point.value())).toString());
            if (mount == null) {
                return new MountState(false, false);
            }
            var devices = claims.stream().filter(Claim::isOfDisk).toList();
            return new MountState(mount.isRemote() || !contents(devices, mounts).isEmpty(),
                    mount.source().contains("/") && !mounts.isMountedAtBoot(mount.point()));
        });
    }
}
