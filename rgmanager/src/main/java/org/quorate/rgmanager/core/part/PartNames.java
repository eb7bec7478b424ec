package org.quorate.rgmanager.core.part;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.tree.ResourceAttribute;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/** Tells from a resource's type and attributes what it is on the machine. */
public final class PartNames {
    private static final String IP = "ip";

    /** These may be on several nodes at once, or are nothing by themselves. */
    private static final List<String> ANYWHERE = List.of("service", "clusterfs", "netfs", "nfsclient", "nfsexport");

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
                    .ifPresent(value -> parts.add(Part.of(kind, kind.equals(IP) ? AddressText.plain(value)
                            : plain(value)))));
        }
        if (type.equals("lvm")) {
            String group = node.value("vg_name").orElse("");
            parts.add(Part.of(type, group + node.value("lv_name").map(volume -> "/" + volume).orElse("")));
        }
        if (parts.isEmpty()) {
            parts.add(Part.of(type, resource.name()));
        }
        return parts;
    }

    /** What an attribute's value is; nothing where it says how the resource is used, or what it is called. */
    private static Optional<String> kind(String type, ResourceAttribute attribute) {
        // Some things have several types, and agents of the Open Cluster Framework too.
        return switch (type + "/" + attribute.name()) {
            case "ip/address", "ocf:IPaddr2/ip", "ocf:IPaddr/ip" -> Optional.of(IP);
            case "fs/device", "ocf:Filesystem/device" -> Optional.of("device");
            case "fs/mountpoint", "ocf:Filesystem/directory" -> Optional.of("mountpoint");
            default -> Optional.of(type).filter(_ -> attribute.rule().unique() && !attribute.rule().primary()
                    || attribute.name().equals("config_file"));
        };
    }

    /** The same file written in the same way. */
    private static String plain(String value) {
        if (!value.startsWith("/")) {
            return value;
        }
        String path = value.replaceAll("/(\\./|/)+", "/");
        return path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }
}
