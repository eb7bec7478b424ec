package org.quorate.tools.pacemaker.resource;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Values;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Tag;

/** Converts a {@code VirtualDomain} or {@code Xen} resource to a {@code vm}. */
public final class VirtualMachine {
    private static final Map<String, String> RENAMED = Map.of("hypervisor", "hypervisor_uri", "snapshot", "snapshot",
            "migrate_options", "migrate_options");
    private static final Set<String> HANDLED = Set.of("config", "xmfile", "name", "hypervisor", "snapshot",
            "migrate_options", "migration_transport", "target_role", "target-role");

    private VirtualMachine() {}

    /** Whether a primitive is one. */
    public static boolean isOne(Resource primitive) {
        return primitive.agent().isOcf("VirtualDomain", "Xen");
    }

    /** The likely name of the VM in libvirt. The real one is in a file that only the nodes have. */
    static String likelyName(Resource primitive) {
        String file = file(primitive);
        String base = file.substring(file.lastIndexOf('/') + 1).replaceFirst("\\.(xml|cfg|conf)$", "");
        return primitive.parameters().get("name").orElse(base.isEmpty() ? primitive.id() : base);
    }

    private static String file(Resource primitive) {
        return primitive.parameters().get("config").or(() -> primitive.parameters().get("xmfile")).orElse("");
    }

    static Tag tag(Resource primitive, String name, boolean alone, Notes notes) {
        Values parameters = primitive.parameters();
        var tag = new Tag("vm").set("name", name);
        var note = new StringBuilder("it becomes the vm " + name + ", which must be its name in libvirt");
        if (primitive.agent().isOcf("Xen")) {
            tag.set("hypervisor", "xen");
            note.append("; define it there on each node, with 'virsh domxml-from-native'");
        } else if (!file(primitive).isEmpty()) {
            tag.set("xmlfile", file(primitive));
        }
        parameters.all().forEach((parameter, value) -> {
            if (RENAMED.containsKey(parameter)) {
                tag.set(RENAMED.get(parameter), value);
            }
        });
        String transport = parameters.word("migration_transport", "ssh");
        if (!transport.equals("ssh") && transport.matches("[a-z0-9]+")) {
            boolean xen = parameters.word("hypervisor", "").startsWith("xen");
            tag.set("migration_uri", (xen ? "xen+" : "qemu+") + transport + "://%s/system");
        }
        if (primitive.settings().inherited().is("allow-migrate", false) != alone) {
            note.append(alone ? "; failback and maintenance migrate it, although allow-migrate was off"
                    : "; inside a service it is restarted, not migrated");
        }
        List<String> lost = parameters.namesBesides(HANDLED);
        if (!lost.isEmpty()) {
            note.append("; no counterpart for ").append(String.join(", ", lost));
        }
        notes.approximated(primitive.origin(), note.toString());
        return tag;
    }
}
