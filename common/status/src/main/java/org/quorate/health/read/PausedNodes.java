package org.quorate.health.read;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/** The rule against an update that would make the cluster forget the services of a paused node. */
public record PausedNodes(Paths paths, String program) {
    private static final Duration ANSWER = Duration.ofSeconds(5);

    /** Why the update is unsafe, a line each. It asks rgmanager only if the nodes change. */
    public List<String> dangers(ClusterConfig now, ClusterConfig next) {
        return identities(now).equals(identities(next)) ? List.of() : dangers(ask(), now, next);
    }

    static List<String> dangers(List<Integer> paused, ClusterConfig now, ClusterConfig next) {
        var names = now.nodes().stream().filter(node -> paused.contains(node.id())).map(NodeConfig::name).toList();
        var removed = names.stream().filter(name -> !identities(now).get(name).equals(identities(next).get(name)))
                .map(name -> name + " is paused and is missing in this file, or has another nodeid, so its services"
                        + " could run twice; run 'quorate resume " + name + "' first, with '--off' if it is off");
        var added = next.nodeNames().stream().filter(name -> !names.isEmpty() && now.node(name).isEmpty())
                .map(name -> "the new node " + name + " would not know of the pause of " + String.join(", ", names)
                        + ", and could start the services twice; run 'quorate resume' first");
        return Stream.concat(removed, added).toList();
    }

    private static Map<String, Integer> identities(ClusterConfig config) {
        return config.nodes().stream().collect(Collectors.toMap(NodeConfig::name, NodeConfig::id, (first, _) -> first));
    }

    /** A cluster may have no rgmanager at all, so its absence is no reason to refuse. */
    private List<Integer> ask() {
        try {
            return new LocalDaemon<>(paths.socket("rgmanager"), RgProtocol.LOCAL, program)
                    .ask(new RgRequest.FactsQuery(), ANSWER)
                    .map(reply -> reply.facts().handsOff()).orElse(List.of());
        } catch (IOException | RefusedException absent) {
            return List.of();
        }
    }
}
