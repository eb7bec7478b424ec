package org.quorate.health.read;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.host.LinkAddresses;
import org.quorate.config.network.AltName;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/** The check that an update does not take away the second link while a member depends on it. */
public record LinkRemoval(Paths paths, String program) {
    /** Why the update is unsafe, in at most one line. It asks cmand only if the second link changes. */
    public List<String> dangers(ClusterConfig now, ClusterConfig next) {
        if (!LinkAddresses.areConfigured(now.nodes()) || keepsLink(now, next)) {
            return List.of();
        }
        try (var cman = CmanClient.connect(paths, program)) {
            return cman.nodes().stream()
                    .filter(node -> node.links().stream().anyMatch(link -> link.number() == 1 && link.isDown()))
                    .map(node -> "link 1 of " + node.name() + " is down, and this file removes or changes the second"
                            + " link; repair link 1 first, or keep an unchanged altname on every node")
                    .limit(1).toList();
        } catch (IOException | RefusedException noCluster) {
            return List.of();
        }
    }

    private static boolean keepsLink(ClusterConfig now, ClusterConfig next) {
        return LinkAddresses.areConfigured(next.nodes()) && now.nodes().stream().allMatch(node ->
                next.node(node.name()).map(same -> altName(same).equals(altName(node))).orElse(true));
    }

    private static Optional<String> altName(NodeConfig node) {
        return node.altName().map(AltName::name);
    }
}
