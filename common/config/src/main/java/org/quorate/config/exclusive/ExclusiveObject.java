package org.quorate.config.exclusive;

import static java.util.Map.entry;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * An address, device, volume or machine that must never be active on two nodes at once. Resources of different types
 * that name the same one give equal objects.
 *
 * @param kind  {@code ip}, {@code device}, {@code lvm}, {@code vm}, or else the type of the resource
 * @param value which one of its kind it is
 */
public record ExclusiveObject(String kind, String value) {
    private static final String LVM = "lvm";
    /** Further agents of the package resource-agents, each with the parameters that name its object. */
    private static final Map<String, String> OCF_AGENTS = Map.ofEntries(
            // Storage
            entry("ZFS", "pool"), entry("ManageRAID", "raidname"), entry("ServeRAID", "serveraid mergegroup"),
            entry("ICP", "driveid device"), entry("vdo-vol", "volume"), entry("gcp-pd-move", "disk_name"),
            entry("openstack-cinder-volume", "volume_id"),
            // Storage targets
            entry("iSCSITarget", "iqn"), entry("iSCSILogicalUnit", "target_iqn lun"),
            entry("AoEtarget", "nic shelf slot"), entry("nvmet-subsystem", "nqn"),
            entry("nvmet-namespace", "nqn namespace_id"),
            // Machines
            entry("Xen", "xmfile"), entry("vmware", "vmxpath"), entry("ManageVE", "veid"), entry("lxc", "container"),
            // These lead an address or a name to their node, usually beside an IPaddr2 with the same address.
            entry("SendArp", "ip"), entry("VIPArip", "ip"), entry("awsvip", "secondary_private_ip"),
            entry("awseip", "elastic_ip"), entry("aws-vpc-move-ip", "ip address routing_table"),
            entry("aws-vpc-route53", "hostedzoneid fullname"), entry("aliyun-vpc-move-ip", "address routing_table"),
            entry("gcp-vpc-move-ip", "ip"), entry("gcp-vpc-move-route", "ip"), entry("gcp-vpc-move-vip", "alias_ip"),
            entry("ocivip", "secondary_private_ip"), entry("openstack-floating-ip", "ip_id"),
            entry("openstack-virtual-ip", "ip subnet_id"), entry("dnsupdate", "hostname ip cname"));

    /**
     * The object of a resource; empty if several nodes may run the resource, or if nothing is known of its agent.
     *
     * @param type       the name of its element, in any letter case
     * @param name       stands for the object if the parameters do not name one
     * @param parameters gives the empty text for an absent one
     */
    public static Optional<ExclusiveObject> of(String type, String name, UnaryOperator<String> parameters) {
        String lower = type.toLowerCase(Locale.ROOT);
        Optional<ExclusiveObject> found = switch (lower) {
            case "ip" -> address(parameters.apply("address"));
            case "fs" -> device(parameters.apply("device"));
            case LVM -> volume(parameters.apply("vg_name"), parameters.apply("lv_name"));
            case "drbd" -> named(lower, parameters.apply("resource"));
            case "vm", "nfsserver" -> named(lower, name);
            case "ocf" -> ofOcf(parameters.apply("type"), parameters);
            default -> Optional.empty();
        };
        return found.map(object -> object.value.isEmpty() ? new ExclusiveObject(lower, name) : object);
    }

    /** The device of a resource that mounts a cluster file system. No other resource may have it exclusively. */
    public static Optional<ExclusiveObject> clusterDevice(String type, UnaryOperator<String> parameters) {
        boolean clustered = type.equalsIgnoreCase("clusterfs") || type.equalsIgnoreCase("ocf")
                && parameters.apply("type").equals("Filesystem")
                && Mounts.hasClusterLocks(parameters.apply("fstype"), parameters.apply("options"));
        return device(parameters.apply("device")).filter(_ -> clustered);
    }

    private static Optional<ExclusiveObject> ofOcf(String agent, UnaryOperator<String> parameters) {
        String kind = "ocf:" + agent;
        return switch (agent) {
            // The real servers behind a load balancer all have its address, on their loopback interfaces.
            case "IPaddr", "IPaddr2", "IPv6addr" -> address(parameters.apply(agent.equals("IPv6addr") ? "ipv6addr"
                    : "ip")).filter(_ -> !parameters.apply("nic").equals("lo"));
            case "Filesystem" -> device(parameters.apply("device")).filter(_ -> !Mounts.isShared(
                    parameters.apply("fstype"), parameters.apply("device"), parameters.apply("options")));
            case "LVM" -> volume(parameters.apply("volgrpname"), "");
            case "LVM-activate" -> volume(parameters.apply("vgname"), parameters.apply("lvname"))
                    .filter(_ -> !(parameters.apply("activation_mode").equals("shared")
                            && parameters.apply("vg_access_mode").matches("lvmlockd|clvmd")));
            // With force_clones, the administrator says that the array is clustered, or that each node has its own.
            case "Raid1", "mdraid" -> named("md", path(parameters.apply(agent.equals("Raid1") ? "raiddev" : "md_dev")))
                    .filter(_ -> !parameters.apply("force_clones").matches("yes|true|1|YES|TRUE|on|ON"));
            case "VirtualDomain" -> machine(kind, path(parameters.apply("config")));
            default -> Optional.ofNullable(OCF_AGENTS.get(agent)).flatMap(names -> named(kind,
                    List.of(names.split(" ")).stream().map(parameters).filter(value -> !value.isEmpty())
                            .map(ExclusiveObject::path).collect(Collectors.joining(" "))));
        };
    }

    private static Optional<ExclusiveObject> named(String kind, String value) {
        return Optional.of(new ExclusiveObject(kind, value));
    }

    private static Optional<ExclusiveObject> address(String written) {
        return named("ip", AddressText.plain(written));
    }

    private static Optional<ExclusiveObject> device(String written) {
        return named("device", Mounts.device(written));
    }

    private static Optional<ExclusiveObject> volume(String group, String volume) {
        return named(LVM, volume.isEmpty() ? group : group + "/" + volume);
    }

    /** libvirt names the files of its own folder after their machines. */
    private static Optional<ExclusiveObject> machine(String kind, String file) {
        String name = file.replaceFirst("^/etc/libvirt/qemu/([^/]+)\\.xml$", "$1");
        return named(name.equals(file) ? kind : "vm", name);
    }

    /** An absolute path without needless slashes and dots; any other text as it is. */
    public static String path(String value) {
        if (!value.startsWith("/")) {
            return value;
        }
        String path = value.replaceAll("/(\\./|/)+", "/");
        return path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    /** The volume group, if this is one of its volumes. Whoever activates the group activates the volume too. */
    public Optional<ExclusiveObject> group() {
        return kind.equals(LVM) && value.contains("/") ? named(LVM, value.substring(0, value.indexOf('/')))
                : Optional.empty();
    }
}
