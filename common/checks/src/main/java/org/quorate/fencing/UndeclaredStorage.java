package org.quorate.fencing;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.config.fence.FenceDevice;

/**
 * A method that leaves its node running by its agents' metadata, although cluster.conf does not show that. The daemons
 * decide by cluster.conf, and would take its success for a loss of power. So such a method counts as broken.
 */
public final class UndeclaredStorage {
    private UndeclaredStorage() {}

    /**
     * Why this method cannot fence its node; empty if it is no such method.
     *
     * @param unfence the node's devices of {@code <unfence>}
     */
    public static Optional<String> in(List<FenceDevice> method, List<FenceDevice> unfence,
            Function<FenceDevice, AgentMetadata> metadata) {
        var taken = Disproof.powerDevices(method, unfence);
        // Nobody takes a node's storage away only to give it back at once.
        boolean cycles = method.stream()
                .anyMatch(use -> use.setting("action").or(() -> use.setting("option")).equals(Optional.of("on")));
        if (cycles || !taken.stream().allMatch(one -> !one.switchesPower() && metadata.apply(one).onlyCutsAccess())) {
            return Optional.empty();
        }
        return taken.stream().findFirst().map(device -> device.agentName() + " cannot reboot, so it leaves the node"
                + " running; name device " + device.name() + " in the node's <unfence>, and have a watchdog. If it"
                + " does switch the power, use it with the actions off and on");
    }
}
