package org.quorate.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.quorate.config.ClusterConfig;
import org.quorate.config.QuorumDiskConfig;

/** The settings by which nodes find and hear each other: all members must have the same, so all must be stopped. */
public final class RingSettings {
    private RingSettings() {}

    /** Which of them differ, as they are called in cluster.conf; nodes that only one of them has do not count. */
    public static List<String> differences(ClusterConfig one, ClusterConfig other) {
        var names = new ArrayList<String>();
        var cman = one.cman();
        var otherCman = other.cman();
        compare(names, "cluster name", one.name(), other.name());
        compare(names, "cluster_id", cman.clusterId(), otherCman.clusterId());
        compare(names, "transport", cman.transport(), otherCman.transport());
        compare(names, "port", cman.multicast().port(), otherCman.multicast().port());
        compare(names, "multicast", cman.multicast().address(), otherCman.multicast().address());
        compare(names, "secauth", one.totem().secauth(), other.totem().secauth());
        if (!one.totem().token().equals(other.totem().token())) {
            // The token timeout itself follows an update, but a running qdiskd keeps what it has derived from it.
            QuorumDiskConfig.of(one).ifPresent(disk -> QuorumDiskConfig.of(other).ifPresent(same ->
                    compare(names, "tko of the quorum disk", disk.timing().tko(), same.timing().tko())));
        }
        for (var node : one.nodes()) {
            other.node(node.name()).ifPresent(same ->
                    compare(names, "interface of " + node.name(), node.multicast(), same.multicast()));
        }
        return List.copyOf(names);
    }

    private static void compare(List<String> names, String name, Object one, Object other) {
        if (!Objects.equals(one, other)) {
            names.add(name);
        }
    }
}
