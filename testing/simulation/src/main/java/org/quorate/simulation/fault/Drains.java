package org.quorate.simulation.fault;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.daemon.Site;

/**
 * Updates that drain nodes, in a cluster that gets no others.
 *
 * @param conf version 1 of cluster.conf
 */
public record Drains(String conf) {
    /** Drains these nodes, and ends the drain of all others. */
    public void set(Site site, Collection<NodeId> nodes) {
        site.world().trace().say("cluster.conf", "the drained nodes are " + nodes);
        String next = conf.replace("config_version=\"1\"", "config_version=\"" + (site.present().version() + 1) + "\"");
        for (var node : nodes) {
            String id = " nodeid=\"" + node.number() + "\"";
            next = next.replace(id, id + " maintenance=\"1\"");
        }
        site.update(ClusterConfig.read(next.getBytes(UTF_8)).config().orElseThrow());
    }

    /** A node is drained for some time. */
    public Fault fault() {
        return new Fault("drain", Duration.ofSeconds(50), scene -> {
            set(scene.site(), List.of(scene.node().machine().id()));
            scene.undoAfter(scene.chance().between(Duration.ofSeconds(3), Duration.ofSeconds(30)),
                    () -> set(scene.site(), List.of()));
        });
    }
}
