package org.quorate.config;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.quorate.config.fence.FenceConfig;

/**
 * What a node with only storage methods must be confirmed by, in order to feed its watchdog after an override. A
 * majority that has just booted can then go on without it, although no device switches it off.
 */
public enum AccessGuard {
    /** Its key on the shared disks. */
    KEY(Duration.ZERO, Duration.ofSeconds(30)),
    /** Its port of a switch, or a site's own agent. These take seconds to answer, and may be busy. */
    PORT(Duration.ofSeconds(45), Duration.ofSeconds(90));

    private final Duration leastLease;
    private final Duration cutEarlier;

    AccessGuard(Duration leastLease, Duration cutEarlier) {
        this.leastLease = leastLease;
        this.cutEarlier = cutEarlier;
    }

    /** The guard of a node; empty if a method switches its power, or no watchdog would end it. */
    public static Optional<AccessGuard> of(NodeConfig node, ClusterConfig config) {
        return Optional.of(node.isFencedByReservations() ? KEY : PORT).filter(_ -> node.isFencedOnlyByStorage()
                && !config.cman().twoNode() && WatchdogConfig.of(config).isPresent());
    }

    /** How long a confirmation counts, given the lease of the node's watchdog. */
    public Duration lease(Duration ofWatchdog) {
        return Collections.max(List.of(ofWatchdog, leastLease));
    }

    /** When booted nodes cut the node off. The wait for its watchdog follows, and must end within five minutes too. */
    public Duration cutAfter() {
        return FenceConfig.COLD_START_WAIT.minus(cutEarlier);
    }
}
