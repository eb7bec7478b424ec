package org.quorate.rgmanager.core.part;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.quorate.config.exclusive.ExclusiveObject;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * A resource whose disk or volume group is stored by its identity.
 *
 * @param part the name under which the identity is stored, so another device in cluster.conf begins without one
 */
public record Disk(TreeNode use, Part part) {
    private static final String DEVICE = "device";
    private static final String LVM = "lvm";

    /** Empty for a resource without a disk. */
    public static Optional<Disk> of(TreeNode use) {
        var resource = use.resource();
        UnaryOperator<String> values = name -> use.value(name).orElse("");
        var own = resource.rule().api() == AgentApi.OCF ? PartNames.exclusive(use) : PartNames.identified(use);
        return own.filter(part -> part.isOfKind(DEVICE) || part.isOfKind(LVM))
                .or(() -> ExclusiveObject.clusterDevice(resource.type(), values)
                        .map(device -> Part.of("clusterfs", device.value())))
                .filter(_ -> use.role() != Role.PROMOTION).map(part -> new Disk(use, part));
    }

    /** Whether its agent compares the identity itself. For an OCF agent, rgmanager does so before each start. */
    public boolean comparesItself() {
        return use.resource().rule().api() != AgentApi.OCF;
    }

    /** Whether only one resource may have its identity. The volumes of a group all have that of the group. */
    public boolean isExclusive() {
        return part.isOfKind(DEVICE);
    }

    /** The built-in type whose probe tells the identity. */
    public String probedAs() {
        return part.isOfKind(LVM) ? LVM : "fs";
    }

    /** The attributes with which that type names the same object. */
    public Map<String, String> attributes() {
        var attributes = new TreeMap<String, String>();
        if (part.isOfKind(LVM)) {
            var names = (name() + "/").split("/", -1);
            attributes.put("vg_name", names[0]);
            attributes.put("lv_name", names[1]);
        } else {
            attributes.put(DEVICE, name());
            attributes.put("mountpoint", value(comparesItself() ? "mountpoint" : "directory"));
        }
        return attributes;
    }

    /** The device, or the group with its volume, as the built-in agents take it. */
    public String name() {
        return part.isOfKind(LVM) || value(DEVICE).startsWith("-") ? part.text().split(" ", 2)[1] : value(DEVICE);
    }

    private String value(String attribute) {
        return use.value(attribute).orElse("");
    }
}
