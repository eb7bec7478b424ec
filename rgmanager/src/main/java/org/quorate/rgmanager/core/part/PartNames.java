package org.quorate.rgmanager.core.part;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.config.exclusive.ExclusiveObject;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.tree.ResourceAttribute;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/** Tells from a resource's type and attributes what it is on the machine. */
public final class PartNames {
    /** These are nothing by themselves, or their agents accept only what several nodes may have at once. */
    private static final List<String> ANYWHERE = List.of("service", "clusterfs", "netfs", "nfsclient", "nfsexport");
    /** These need no lock by their name. Other types keep that one, which nodes of release 0.6.0 take too. */
    private static final List<String> NAMED_BY_OBJECT = List.of("ip", "lvm", "ocf:IPaddr2", "ocf:IPaddr");

    private PartNames() {}

    /** What one node of a tree is, without what is below it. */
    public static SortedSet<Part> of(TreeNode node) {
        var parts = new TreeSet<Part>();
        var resource = node.resource();
        if (ANYWHERE.contains(resource.type()) || node.role() == Role.PROMOTION) {
            return parts;
        }
        String type = resource.rule().api() == AgentApi.OCF
                ? resource.type() + ":" + node.value("type").orElse("") : resource.type();
        for (var attribute : resource.attributes()) {
            kind(type, attribute).ifPresent(kind -> node.value(attribute.name()).filter(value -> !value.isEmpty())
                    .ifPresent(value -> parts.add(Part.of(kind, ExclusiveObject.path(value)))));
        }
        var exclusive = exclusive(node);
        if (NAMED_BY_OBJECT.contains(type)) {
            exclusive.ifPresent(parts::add);
        }
        if (parts.isEmpty()) {
            parts.add(Part.of(type, resource.name()));
        }
        exclusive.ifPresent(parts::add);
        return parts;
    }

    /** The one of its parts that is never shared, whatever cluster.conf gives to several services or instances. */
    public static Optional<Part> exclusive(TreeNode node) {
        return objectOf(node).map(PartNames::partOf);
    }

    /** The part whose identity its agent's probe tells: a disk, a volume group or a VM. */
    public static Optional<Part> identified(TreeNode node) {
        return exclusive(node).filter(part -> !part.isOfKind("ip") && node.resource().rule().probes());
    }

    /** Whether a probe can tell the object itself from a namesake. An address and an instance have none. */
    public static boolean isIdentifiable(TreeNode node) {
        return node.role() != Role.PLAIN || identified(node).isPresent()
                || exclusive(node).filter(part -> part.isOfKind("ip")).isPresent();
    }

    /** The volume group of a logical volume. The volume shares that lock, which keeps out the whole group. */
    public static Optional<Part> group(TreeNode node) {
        return objectOf(node).flatMap(ExclusiveObject::group).map(PartNames::partOf);
    }

    private static Optional<ExclusiveObject> objectOf(TreeNode node) {
        return ExclusiveObject.of(node.resource().type(), node.resource().name(), name -> node.value(name).orElse(""))
                .filter(_ -> node.role() != Role.PROMOTION);
    }

    private static Part partOf(ExclusiveObject object) {
        return Part.of(object.kind(), object.value());
    }

    /** What an attribute's value is; nothing where it says how the resource is used, or what it is called. */
    private static Optional<String> kind(String type, ResourceAttribute attribute) {
        // Some things have several types, and agents of the Open Cluster Framework too.
        return switch (type + "/" + attribute.name()) {
            case "ocf:IPaddr2/ip", "ocf:IPaddr/ip" -> Optional.empty();
            case "fs/device", "ocf:Filesystem/device" -> Optional.of("device");
            case "fs/mountpoint", "ocf:Filesystem/directory" -> Optional.of("mountpoint");
            default -> Optional.of(type).filter(_ -> attribute.rule().unique() && !attribute.rule().primary()
                    || attribute.name().equals("config_file"));
        };
    }
}
