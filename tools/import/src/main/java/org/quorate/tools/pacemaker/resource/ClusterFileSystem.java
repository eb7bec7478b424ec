package org.quorate.tools.pacemaker.resource;

import java.util.List;
import java.util.Set;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Values;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Tag;

/** Converts a {@code Filesystem} resource of the type gfs2 to a {@code clusterfs}. */
final class ClusterFileSystem {
    /** The depths of the agent's checks, each of which runs unless it is switched off. */
    static final List<Integer> DEPTHS = List.of(0, 10, 20);

    private static final Set<String> HANDLED = Set.of("device", "directory", "fstype", "options", "force_unmount",
            "target_role", "target-role");

    private ClusterFileSystem() {}

    static boolean isOne(Resource resource) {
        return resource.agent().isOcf("Filesystem") && resource.parameters().word("fstype", "").equals("gfs2");
    }

    static Tag tag(Resource primitive, String name, Notes notes) {
        Values parameters = primitive.parameters();
        var tag = new Tag("clusterfs").set("name", name);
        // The OCF agent also takes the options of mount(8) for a label and a UUID.
        parameters.get("device").ifPresent(device -> tag.set("device",
                device.replaceFirst("^-L\\s*", "LABEL=").replaceFirst("^-U\\s*", "UUID=")));
        parameters.get("directory").ifPresent(directory -> tag.set("mountpoint", directory));
        tag.set("fstype", "gfs2");
        parameters.get("options").ifPresent(options -> tag.set("options", options));
        // Without this, a stop would leave it mounted.
        tag.set("force_unmount", 1);

        var note = new StringBuilder("it becomes a clusterfs, which mounts only if the lock table on the disk has the"
                + " name of this cluster");
        if (parameters.get("options").filter(options -> options.contains("errors=")).isEmpty()) {
            note.append("; an I/O error now panics the node, so that the others can go on");
        }
        if (!parameters.word("force_unmount", "").equals("safe") && !parameters.is("force_unmount", true)) {
            note.append("; a stop kills the processes that use it, although force_unmount was off");
        }
        List<String> lost = parameters.namesBesides(HANDLED);
        if (!lost.isEmpty()) {
            note.append("; no counterpart for ").append(String.join(", ", lost));
        }
        notes.approximated(primitive.origin(), note.toString());
        return tag;
    }
}
