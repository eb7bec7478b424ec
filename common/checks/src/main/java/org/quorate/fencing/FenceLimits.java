package org.quorate.fencing;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.margin.Limit;
import org.quorate.margin.Timed;

/**
 * The time limits that a cluster.conf puts on the calls of fence agents.
 *
 * @param metadata that of an agent, by its name in cluster.conf
 */
public record FenceLimits(ClusterConfig config, Function<String, Optional<AgentMetadata>> metadata) {
    /** The limit of a call; {@link Limit#GONE} if the node does not use that device. */
    public Limit of(Timed call) {
        return config.node(call.subject()).stream().flatMap(node -> Stream.concat(
                        node.methods().stream().flatMap(method -> method.devices().stream()), node.unfence().stream()))
                .filter(device -> device.name().equals(call.part())).findFirst()
                .map(device -> of(call, device, metadata.apply(device.agent()).orElse(AgentMetadata.NONE)))
                .orElse(Limit.GONE);
    }

    static Limit of(Timed call, FenceDevice device, AgentMetadata agent) {
        var input = AgentInput.of(device, call.subject(), Optional.of(call.action()), agent);
        var limit = AgentCall.of(Path.of("/"), input, agent, Pace.PATIENT).tightest(agent);
        // What a node says of the device hides the device's own setting.
        return device.own().stream().anyMatch(setting -> setting.name().equals(limit.setting()))
                ? new Limit(limit.millis(), "", limit.paceMillis()) : limit;
    }
}
