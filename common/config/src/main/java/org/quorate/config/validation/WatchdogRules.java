package org.quorate.config.validation;

import org.quorate.config.ClusterConfig;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.xml.Section;

/** Warnings about watchdog settings that are safe, but do not give the failover that they seem to. */
final class WatchdogRules {
    private WatchdogRules() {}

    static void check(Section cluster, ClusterConfig config) {
        var daemon = cluster.child("fence_daemon");
        if (WatchdogConfig.of(config).isEmpty()) {
            if (daemon.has("watchdog_timeout")) {
                daemon.warning("watchdog-missing", "watchdog_timeout has no effect without watchdog",
                        "set watchdog=\"/dev/watchdog\"");
            }
            return;
        }
        if (config.nodes().size() == 2 && !config.cman().twoNode() && QuorumDiskConfig.of(config).isEmpty()) {
            daemon.warning("watchdog-no-third-vote", "when one of two nodes fails, the other has no quorum and stops",
                    "add an arbiter or a quorum disk as the third vote");
        }
        if (config.cman().lastNodeStanding()) {
            daemon.warning("watchdog-last-standing", "with a watchdog, last_node_standing ends at two nodes: the"
                    + " last one has no majority, and is reset", "add an arbiter or a quorum disk instead");
        }
    }
}
